// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;

/** Matches a word against a fixed set of values, ignoring case. */
record Choice<E>(List<E> values, Function<E, String> word) {
    Optional<E> find(String given) {
        return values.stream()
                .filter(value -> word.apply(value).equalsIgnoreCase(given))
                .findFirst();
    }

    /** Returns the matching value, or throws an error that names the option {@code what}. */
    E of(String given, String what) {
        return find(given).orElseThrow(() -> refusal(what, given, words()));
    }

    /** Returns a text such as {@code nvme, ssd or hdd}. */
    String words() {
        List<String> words = values.stream().map(word).toList();
        int last = words.size() - 1;
        return String.join(", ", words.subList(0, last)) + " or " + words.get(last);
    }

    static StateMeshException refusal(String what, String given, String accepted) {
        return new StateMeshException(
                CliErrors.USAGE,
                what + " is " + (given.isEmpty() ? "empty" : "'" + given + "'") + ": the accepted value is " + accepted
                        + ".",
                "statemesh apps deploy --help");
    }

    static <E> Choice<E> among(E[] values, Function<E, String> word) {
        return new Choice<>(Stream.of(values).toList(), word);
    }
}
