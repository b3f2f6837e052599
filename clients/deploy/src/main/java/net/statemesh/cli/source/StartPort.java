// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a port number that is written into a start command. Such a server ignores the PORT variable. */
final class StartPort {
    private static final int MAX_PORT = 65_535;
    private static final int MAX_SCRIPT_DEPTH = 4;
    private static final String HOST = "(?:(?:tcp|https?)://)?(?:[\\w.*]*:|\\[::]:)?";

    private static final Pattern PORT = Pattern.compile("(?:^|\\s)(?:"
            + "(?:--(?:[a-z]+[.-])?port|-D[a-z.]*\\.port|-port)[= ]+"
            + "|-p[= ]*"
            + "|(?:[A-Z]+_)?PORT="
            + "|(?:--?(?:bind|listen|addr|address|http|http-socket|urls)|-[blS])[= ]+['\"]?" + HOST
            + "|(?:runserver|http\\.server) +" + HOST
            + "|(?:0\\.0\\.0\\.0|\\[::]):"
            + ")['\"]?(\\d{2,5})['\"]?(?=\\s|$)");

    /** Options and variables that name the port of something else. */
    private static final Pattern OTHER_PORT = Pattern.compile(
            "(?i)(?:^|\\s)\\S*(?:db|database|redis|pg|postgres|mysql|mongo|smtp|mail|metrics|debug|inspect|management|jmxremote|admin|proxy)\\S*?port[= ]+\\S+");

    private static final Pattern LOOPBACK = Pattern.compile(
            "(?:--?(?:host|hostname|bind|binding|listen|server\\.address)|-[bHS]|runserver)[= ]+['\"]?(?:tcp://)?(127\\.0\\.0\\.1|localhost)\\b");
    private static final Pattern SCRIPT = Pattern.compile("\\b(?:npm|yarn|pnpm|bun)(?: +run)? +([\\w:-]+)");

    private StartPort() {}

    static void read(SourceFiles files, Recipe recipe) {
        String command = OTHER_PORT.matcher(server(files, recipe.start, 0)).replaceAll(" ");
        PORT.matcher(command)
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .filter(port -> port >= 1 && port <= MAX_PORT)
                .findFirst()
                .ifPresent(port -> recipe.fixedPort = port);
        Matcher loopback = LOOPBACK.matcher(command);
        if (loopback.find()) {
            recipe.notes.add(
                    "the start command listens on " + loopback.group(1) + ", which requests cannot reach: use 0.0.0.0");
        }
    }

    /**
     * Returns the last command of a chain, with the package script that it runs. Earlier commands wait or migrate, and
     * name other ports.
     */
    private static String server(SourceFiles files, String command, int depth) {
        String last = command.replaceFirst("(?s).*(&&|;| -- (?=\\w))", "");
        Matcher script = SCRIPT.matcher(last);
        if (depth == MAX_SCRIPT_DEPTH || !script.find() || !files.has("package.json")) {
            return last;
        }
        return last + " "
                + server(files, new PackageJson(files.json("package.json")).script(script.group(1)), depth + 1);
    }
}
