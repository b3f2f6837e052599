// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A program in a container that could not be started, as shells report it (POSIX, Shell Command Language 2.8.2).
 *
 * @param exitCode 127 where there is no such program, 126 where it cannot be run
 * @param sentence names the program; ends with a line break
 */
record NotRun(int exitCode, String sentence) {
    private static final int NOT_FOUND = 127;
    private static final int NOT_EXECUTABLE = 126;
    /** What runc says, which other parts wrap into words of their own; then crun. */
    private static final Pattern RUNC = Pattern.compile("exec: \\\\?\"(.+?)\\\\?\": ([^\"]*?)(?:: unknown)?\"?$");

    private static final Pattern RUNC_INSIDE = Pattern.compile("exec (/[^ ]+): (.*?)(?:: unknown)?$");
    private static final Pattern CRUN = Pattern.compile("executable file `(.+?)` (not found[^:]*)");
    private static final Pattern MISSING = Pattern.compile("not found|no such file", Pattern.CASE_INSENSITIVE);

    /** Empty where a message of the runtime's is about something else. */
    static Optional<NotRun> of(String message) {
        for (Pattern pattern : List.of(RUNC, RUNC_INSIDE, CRUN)) {
            Matcher parts = pattern.matcher(message.strip());
            if (parts.find()) {
                boolean missing = MISSING.matcher(parts.group(2)).find();
                return Optional.of(new NotRun(
                        missing ? NOT_FOUND : NOT_EXECUTABLE,
                        "'" + parts.group(1) + "' " + (missing ? "is not in the container" : "cannot be run") + ": "
                                + parts.group(2) + "\n"));
            }
        }
        return Optional.empty();
    }
}
