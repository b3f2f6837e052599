// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The processes of a Procfile: lines of {@code NAME: COMMAND}. */
record Procfile(Map<String, String> commands) {
    static final String FILE = "Procfile";

    private static final String WEB = "web";
    private static final String RELEASE = "release";
    private static final Pattern LINE = Pattern.compile("([\\w-]+)\\h*:\\h*(\\S.*)");

    static Procfile of(SourceFiles files) {
        Map<String, String> commands = new LinkedHashMap<>();
        List<String> lines = files.text(FILE).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replaceAll("^\\h+|\\h+$", "");
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            Matcher process = LINE.matcher(line);
            if (!process.matches()) {
                throw SourceErrors.malformed(
                        FILE,
                        "has no NAME: COMMAND in line " + (i + 1),
                        "write it as `web: COMMAND`, or begin it with #");
            }
            if (commands.put(process.group(1).toLowerCase(Locale.ROOT), process.group(2)) != null) {
                throw SourceErrors.malformed(
                        FILE, "names '" + process.group(1) + "' a second time in line " + (i + 1), "keep one of them");
            }
        }
        return new Procfile(commands);
    }

    /** Returns the process to deploy: {@code web}, or else the only one other than {@code release}. */
    Optional<String> process() {
        List<String> lasting =
                commands.keySet().stream().filter(name -> !name.equals(RELEASE)).toList();
        return lasting.contains(WEB)
                ? Optional.of(WEB)
                : lasting.stream().findFirst().filter(only -> lasting.size() == 1);
    }

    Optional<String> start() {
        return process().map(commands::get);
    }

    boolean startsWorker() {
        return process().filter(name -> !name.equals(WEB)).isPresent();
    }

    /** Returns the release command, or an empty string. */
    String release() {
        return commands.getOrDefault(RELEASE, "");
    }

    List<String> notes() {
        return commands.keySet().stream()
                .filter(name -> !name.equals(RELEASE) && !process().equals(Optional.of(name)))
                .map(name -> "'" + name
                        + "' of the Procfile is not run: deploy it as a separate application, with --start-command")
                .toList();
    }
}
