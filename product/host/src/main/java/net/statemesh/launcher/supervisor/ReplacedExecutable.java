// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.supervisor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects that a package upgrade has replaced a server's executable. Under systemd, the package's dpkg trigger does the same. */
final class ReplacedExecutable {
    /** Interpreters are left out, because an upgrade of Java or Python must not restart storage or fail the ledger over. */
    private static final Pattern REPLACED = Pattern.compile(
            "(.*/(?:containerd|postgres|docker-registry|prometheus|prometheus-alertmanager)) \\(deleted\\)");

    private ReplacedExecutable() {}

    /** Returns false if the executable was only removed, because the server could not start again. */
    static boolean isRunBy(long pid) {
        try {
            Matcher link = REPLACED.matcher(
                    Files.readSymbolicLink(Path.of("/proc/" + pid + "/exe")).toString());
            return link.matches() && Files.isExecutable(Path.of(link.group(1)));
        } catch (IOException _) {
            return false;
        }
    }
}
