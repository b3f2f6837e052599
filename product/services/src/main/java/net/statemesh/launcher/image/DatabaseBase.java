// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The layers that the images of all database engines share: the agent, and a shell. */
final class DatabaseBase {
    private static final List<String> APPLETS = List.of(
            "cat",
            "cp",
            "date",
            "df",
            "du",
            "env",
            "fallocate",
            "grep",
            "head",
            "kill",
            "less",
            "ls",
            "mkdir",
            "mv",
            "ps",
            "rm",
            "sed",
            "sh",
            "sleep",
            "sync",
            "tail",
            "tar",
            "vi");

    private DatabaseBase() {}

    static void describe(ServiceImageDraft image) throws IOException {
        image.java(
                        "databases-",
                        "daemon-",
                        "errors-",
                        "machine-",
                        "jackson-annotations-",
                        "jackson-core-",
                        "jackson-databind-",
                        "slf4j-api-",
                        "slf4j-jdk14-")
                .programs("busybox-static", List.of(Path.of("/bin/busybox")))
                .programs("catatonit", List.of(Path.of("/usr/bin/catatonit")))
                .programs("ca-certificates", List.of(Path.of("/etc/ssl/certs/ca-certificates.crt")))
                .folder(Path.of("/usr/lib/locale/C.utf8"));
        APPLETS.forEach(applet -> image.builder().link("bin/" + applet, "busybox"));
        image.builder()
                // OpenSSL looks for the public CAs here.
                .link("usr/lib/ssl/cert.pem", "/etc/ssl/certs/ca-certificates.crt")
                .env("LANG", "C.UTF-8")
                .env("PATH", "/usr/bin:/bin")
                .nextLayer();
    }
}
