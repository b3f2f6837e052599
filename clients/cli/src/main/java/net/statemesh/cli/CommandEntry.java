// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * A named command that is instantiated only if its name is on the command line, because reading all commands'
 * annotations would take longer than most commands run. Its factory runs before parsing, so it must not read the
 * session's options.
 */
public sealed interface CommandEntry {
    String name();

    /** Returns the line that appears in command lists and at the top of the command's help. */
    String summary();

    /**
     * An executable command. Its class has picocli's annotations, and it returns the exit code.
     *
     * @param shortForm whether it is an unlisted alias of a verb in a group
     */
    record Leaf(String name, String summary, Function<Session, Callable<Integer>> make, boolean shortForm)
            implements CommandEntry {
        public Leaf asShortForm() {
            return new Leaf(name, summary, make, true);
        }
    }

    /**
     * A noun with its verbs or nested nouns.
     *
     * @param alone the command that the noun runs without a verb
     */
    record Group(
            String name, String summary, List<CommandEntry> verbs, Optional<Function<Session, Callable<Integer>>> alone)
            implements CommandEntry {
        public Group {
            verbs = List.copyOf(verbs);
        }

        public Group(String name, String summary, List<CommandEntry> verbs) {
            this(name, summary, verbs, Optional.empty());
        }
    }

    static Leaf leaf(String name, String summary, Function<Session, Callable<Integer>> make) {
        return new Leaf(name, summary, make, false);
    }

    static Group group(String name, String summary, CommandEntry... verbs) {
        return new Group(name, summary, List.of(verbs));
    }
}
