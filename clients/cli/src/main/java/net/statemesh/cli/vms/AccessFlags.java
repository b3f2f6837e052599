// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.machine.Json;
import net.statemesh.machines.VmErrors;
import picocli.CommandLine.Option;

/** The SSH keys, the ports and the entrypoints of {@code vms create}. */
final class AccessFlags {
    private static final List<String> DEFAULT_KEYS = List.of("id_ed25519.pub", "id_ecdsa.pub", "id_rsa.pub");
    private static final int MAX_KEY_FILE_BYTES = 64 << 10;

    @Option(
            names = "--ssh-key",
            paramLabel = "FILE",
            description =
                    "File with public keys of OpenSSH or PuTTY (default: the standard keys in ~/.ssh). Repeatable.")
    private List<Path> keyFiles = new ArrayList<>();

    @Option(
            names = "--port",
            paramLabel = "[HOST:]PORT[/PROTOCOL]",
            description =
                    "Publish a guest port with http (default), tcp, passthrough, udp or rawtcp. The first three are routed by host name, so further ports of those need a HOST. Repeatable.")
    private List<String> publicPorts = new ArrayList<>();

    @Option(
            names = "--internal-port",
            paramLabel = "PORT[/udp]",
            description = "Open a guest port only to the project. Port 22 is always open to it. Repeatable.")
    private List<String> internalPorts = new ArrayList<>();

    void applyTo(ObjectNode spec, Path home) {
        Stream<Path> files = keyFiles.isEmpty()
                ? DEFAULT_KEYS.stream().map(home.resolve(".ssh")::resolve).filter(Files::exists)
                : keyFiles.stream();
        files.flatMap(file -> SshKeyFile.keysIn(file, read("--ssh-key", file, MAX_KEY_FILE_BYTES)).stream())
                .forEach(spec.putArray("sshKeys")::add);
        publicPorts.forEach(typed -> spec.withArrayProperty("entrypoints").add(entrypoint(typed)));
        internalPorts.forEach(
                typed -> spec.withArrayProperty("ports").add(port("--internal-port", typed, List.of("TCP", "UDP"))));
    }

    private static ObjectNode entrypoint(String typed) {
        int colon = typed.indexOf(':');
        // In Docker's form 8080:80, the first number is not a host name.
        boolean hasHost = colon > 0 && !typed.substring(0, colon).matches("[\\d.]+");
        ObjectNode entrypoint = port(
                "--port",
                hasHost ? typed.substring(colon + 1) : typed,
                List.of("HTTP", "TCP", "Passthrough", "UDP", "RawTCP"));
        return hasHost ? entrypoint.put("host", typed.substring(0, colon)) : entrypoint;
    }

    /** The first protocol is the default. */
    private static ObjectNode port(String flag, String typed, List<String> protocols) {
        String[] parts = typed.split("/", 2);
        return protocols.stream()
                .filter(protocol ->
                        parts[0].matches("\\d{1,5}") && (parts.length == 1 || protocol.equalsIgnoreCase(parts[1])))
                .findFirst()
                .map(protocol ->
                        Json.object().put("port", Integer.parseInt(parts[0])).put("protocol", protocol))
                .orElseThrow(() -> VmErrors.of(
                        CliErrors.USAGE,
                        flag + " is '" + typed + "': the accepted value is a port number, optionally followed by /"
                                + String.join(", /", protocols).toLowerCase(Locale.ROOT) + "."));
    }

    static byte[] read(String flag, Path file, int maxBytes) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(maxBytes);
            if (in.read() >= 0) {
                throw VmErrors.of(
                        CliErrors.LOCAL_FILE,
                        flag + " is '" + file + "', which is larger than " + (maxBytes >> 10) + "Ki.");
            }
            return content;
        } catch (IOException _) {
            throw unreadable(flag, file.toString());
        }
    }

    static StateMeshException unreadable(String flag, String file) {
        return VmErrors.of(
                CliErrors.LOCAL_FILE,
                flag + " is '" + file + "', which is not a readable file.",
                "check the path and its permissions");
    }
}
