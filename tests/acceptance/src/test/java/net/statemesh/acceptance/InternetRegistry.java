// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.nio.file.Path;

/** A registry outside the zone, which requires TLS and a login. */
public final class InternetRegistry implements AutoCloseable {
    public static final String USER = "reader";
    public static final String PASSWORD = "registry:token";

    /** The file {@code users} has the bcrypt hash of {@link #PASSWORD}. */
    private static final String SERVER = """
            cd "$0"
            printf %s "$1:5000" > host
            echo 'reader:$2b$04$TT8qpm.HKdcVjNgj2xhwNuKDZRngDqmP0WMoSwkkVBAO6y6hQRFWa' > users
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=registry \\
              -addext "subjectAltName=IP:$1" -keyout tls.key -out ca.crt
            cat > config.yaml <<END
            version: 0.1
            storage: {filesystem: {rootdirectory: data}}
            auth: {htpasswd: {realm: test, path: users}}
            http: {addr: "$1:5000", tls: {certificate: ca.crt, key: tls.key}}
            END
            exec docker-registry serve config.yaml
            """;

    private static final String PUSH = """
            cd "$0"
            umoci init --layout image
            umoci new --image image:1
            umoci insert --image image:1 /bin/busybox /bin/busybox
            umoci config --image image:1 --config.cmd /bin/busybox --config.cmd httpd --config.cmd=-fp8080
            NO_PROXY='*' skopeo copy --dest-tls-verify=false --dest-creds "$1" oci:image:1 "docker://$2"
            """;

    private final Path folder;
    private final Companion server;

    public InternetRegistry(Path folder) {
        this.folder = folder;
        server = Companion.script(
                folder.resolve("registry.log"),
                "exec \"$@\"",
                Path.of(System.getProperty("statemesh.root", "."), "tests/acceptance/internet-host")
                        .toString(),
                "sh",
                "-ec",
                SERVER,
                folder.toString());
        ZoneSubject.await()
                .failFast(server::hasEnded)
                .untilAsserted(() -> assertThat(server.log()).content().contains("listening on"));
    }

    /** Returns {@code ADDRESS:PORT}. */
    public String host() {
        return contentOf(folder.resolve("host").toFile());
    }

    public Path authority() {
        return folder.resolve("ca.crt");
    }

    /** Pushes the image of a web server on port 8080, and returns its reference. */
    public String pushWebServer() {
        String image = host() + "/team/web:1";
        new Shell()
                .run("sh", "-ec", PUSH, folder.toString(), USER + ":" + PASSWORD, image)
                .succeeded();
        return image;
    }

    @Override
    public void close() {
        server.close();
    }
}
