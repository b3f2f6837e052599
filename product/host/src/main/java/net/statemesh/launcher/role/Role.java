// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a process of the product is told, and what it does then: {@code run NAME --option value …}. Started by the supervisor, by a unit or by
 * a pod, and not by people.
 *
 * @param usage its options as people read them
 */
public record Role(Set<String> required, Set<String> optional, String usage, Body body) {
    private static final String CONFIG = "--config";

    /** Runs until the process is asked to end. */
    @FunctionalInterface
    public interface Body {
        void run(RoleOptions options) throws Exception;
    }

    /** One that reads everything from a file. */
    public static Role ofFile(Body body) {
        return new Role(Set.of(CONFIG), Set.of(), CONFIG + " FILE", body);
    }

    /** Empty when the words are anything else than its options. */
    public Optional<RoleOptions> options(List<String> words) {
        return RoleOptions.of(words, required, optional);
    }
}
