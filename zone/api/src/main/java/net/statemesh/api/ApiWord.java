// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Converts an enum constant to its API spelling: {@code NotReady} for {@code NOT_READY}. */
public final class ApiWord {
    private ApiWord() {}

    public static String of(Enum<?> constant) {
        return Arrays.stream(constant.name().split("_", -1))
                .map(part -> part.charAt(0) + part.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
