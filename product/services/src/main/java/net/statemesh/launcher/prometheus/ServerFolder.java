// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.AtomicFile;

/** The folder of a server that runs as the user {@code prometheus}, who gets its data, YAML files, certificates and keys. */
record ServerFolder(Path path) {
    /** The user may be unable to enter the zone folder, so the process sees its files here, in a private mount namespace. */
    private static final String MOUNT_POINT = "/var/lib/prometheus";

    private static final String START = "mount --bind \"$0\" " + MOUNT_POINT + " && cd " + MOUNT_POINT
            + " && chown -h prometheus: data *.yml *.crt *.key"
            + " && exec setpriv --reuid=prometheus --regid=prometheus --clear-groups --no-new-privs \"$@\"";

    void create() throws IOException {
        Files.createDirectories(file("data"), PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx--x--x"));
    }

    Path file(String name) {
        return path.resolve(name);
    }

    /** The server reads its TLS files for each connection, so an unchanged file must keep its owner. */
    void write(String name, String text) throws IOException {
        Path file = file(name);
        if (Files.notExists(file) || !Files.readString(file).equals(text)) {
            AtomicFile.write(file, text.getBytes(UTF_8), AtomicFile.OWNER_ONLY);
        }
    }

    /** Writes {@code web.yml}, which admits only the clients of one CA. */
    void requireClientsOf(String authority, String identity) throws IOException {
        write("web.yml", """
                tls_server_config:
                  cert_file: %s.crt
                  key_file: %s.key
                  client_auth_type: RequireAndVerifyClientCert
                  client_ca_file: %s.crt
                """.formatted(identity, identity, authority));
    }

    /** Returns the command with which root starts the server. */
    List<String> command(String... server) {
        return Stream.concat(Stream.of("unshare", "--mount", "sh", "-c", START, path.toString()), Stream.of(server))
                .toList();
    }
}
