// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A resource of the registry and actions on it, written {@code repository:shop/web:pull,push} in a request. */
record Scope(String type, String name, List<String> actions) {
    static final String REPOSITORY = "repository";
    static final String PULL = "pull";
    static final String PUSH = "push";

    private static final int MAX_CHARS = 512;
    private static final Pattern SHAPE =
            Pattern.compile("([a-z]+):([a-z0-9][a-z0-9._-]*+(?:/[a-z0-9][a-z0-9._-]*+)*+):([a-z*,]+)");

    /** Empty for a malformed scope, which is granted nothing. */
    static Optional<Scope> parse(String text) {
        Matcher parts = SHAPE.matcher(text);
        return text.length() <= MAX_CHARS && parts.matches()
                ? Optional.of(new Scope(
                        parts.group(1),
                        parts.group(2),
                        Stream.of(parts.group(3).split(",", -1)).distinct().toList()))
                : Optional.empty();
    }

    Scope only(Predicate<String> isAllowed) {
        return new Scope(type, name, actions.stream().filter(isAllowed).toList());
    }
}
