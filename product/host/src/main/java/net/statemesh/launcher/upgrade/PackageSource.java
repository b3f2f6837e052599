// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.upgrade;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.AtomicFile;

/**
 * The apt repository from which this machine's operator accepts upgrades. Storing it turns automatic upgrades on.
 *
 * @param key the public OpenPGP key file in Base64
 */
public record PackageSource(String url, String key) {
    public static final Path FILE = Path.of("/etc/statemesh/package-source.json");
    public static final Path WORK = Path.of("/var/lib/statemesh/upgrade");
    public static final String ENABLE = "statemesh host upgrades enable --source URL --key FILE";

    private static final int MAX_KEY_BYTES = 1 << 20;
    private static final int EVIDENCE_LINES = 4;
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    /** The URL becomes part of a line in which a space or a bracket could turn the verification off. */
    public PackageSource {
        if (!url.matches("(https?://|file:/)[-\\w.:/~+%]{1,1000}")) {
            throw new StateMeshException(
                    ClusterErrors.BAD_OPTION,
                    "--source '" + url.replaceFirst("//.*@", "//…@") + "' is not accepted.",
                    List.of("accepted: an https:, http: or file: URL without credentials or spaces"),
                    List.of("put credentials into /etc/apt/auth.conf.d"));
        }
    }

    public static PackageSource of(String url, Path keyFile) throws IOException {
        if (!Files.isRegularFile(keyFile) || Files.size(keyFile) == 0 || Files.size(keyFile) > MAX_KEY_BYTES) {
            throw new StateMeshException(
                    ClusterErrors.BAD_OPTION,
                    "--key '" + keyFile + "' is not a file with a public key.",
                    "pass the output of 'gpg --export KEY'");
        }
        return new PackageSource(url, Base64.getEncoder().encodeToString(Files.readAllBytes(keyFile)));
    }

    /** Downloads a release from the stored source. Returns empty if it is installed already. */
    public static Optional<Path> fetch(String release) throws IOException {
        String installed = Releases.installed();
        if (release.equals(installed) && (Files.notExists(FILE) || isConfigured())) {
            return Optional.empty();
        }
        requireNoDowngrade(installed, release);
        return Optional.of(JsonFile.read(FILE, PackageSource.class)
                .orElseThrow(() -> new StateMeshException(
                        ClusterErrors.UPGRADE_REFUSED,
                        "this machine has StateMesh " + installed + ", and no package source for " + release + ".",
                        "install that package, then run the command again",
                        "or: " + ENABLE))
                .download(release, WORK));
    }

    static void requireNoDowngrade(String installed, String release) {
        if (!installed.equals(release) && !Releases.isOlder(installed, release)) {
            throw new StateMeshException(
                    ClusterErrors.UPGRADE_REFUSED,
                    "StateMesh " + release + " is not newer than " + installed + ", which this machine has.",
                    "upgrade the control machines to " + installed + " or later");
        }
    }

    /** An interrupted dpkg can leave the new release's name among the old files. */
    private static boolean isConfigured() {
        return !Command.attempt(List.of("dpkg-query", "--show", "--showformat=${db:Status-Status}", "statemesh"))
                .output()
                .matches("half-.*|unpacked");
    }

    /** Fetches the repository's index into an emptied folder, and throws unless the key has signed it. */
    public void verify(Path work) throws IOException {
        Command.run(List.of("rm", "-rf", "--", work.toString()));
        Command.run(List.of("install", "-d", "-m", "755", work.toString(), work + "/lists", work + "/empty"));
        byte[] bytes = Base64.getDecoder().decode(key);
        Path keyring = work.resolve(
                new String(bytes, StandardCharsets.ISO_8859_1).contains("-----BEGIN PGP") ? "key.asc" : "key.gpg");
        AtomicFile.write(keyring, bytes, AtomicFile.READABLE_BY_ALL);
        PrivateFile.publish(
                work.resolve("sources.list"), "deb [signed-by=" + keyring + " allow-insecure=no] " + url + " ./\n");
        apt(work, "cannot be read, or its signature does not match the key", "update", "--error-on=any");
    }

    Path download(String release, Path work) throws IOException {
        verify(work);
        apt(work, "has no intact package of StateMesh " + release, "download", "statemesh=" + release);
        try (Stream<Path> files = Files.list(work)) {
            return files.filter(file -> file.toString().endsWith(".deb"))
                    .findFirst()
                    .orElseThrow(() -> new IOException("apt-get has left no package in " + work));
        }
    }

    /** Hides the machine's other sources from apt. This one stays out of /etc/apt, so that 'apt upgrade' does not overtake the zone. */
    private void apt(Path work, String problem, String... arguments) {
        List<String> command = new ArrayList<>(List.of("env", "--chdir=" + work, "apt-get", "-qq"));
        Stream.of(
                        "Dir::Etc::SourceList=" + work + "/sources.list",
                        "Dir::Etc::SourceParts=" + work + "/empty",
                        "Dir::State::Lists=" + work + "/lists",
                        "Dir::State::status=/dev/null",
                        "Dir::Cache=" + work,
                        "APT::Get::AllowUnauthenticated=false")
                .forEach(option -> command.addAll(List.of("-o", option)));
        command.addAll(List.of(arguments));
        Command.Result result = Command.attempt(command, TIMEOUT);
        if (!result.succeeded()) {
            throw new StateMeshException(
                    ClusterErrors.PACKAGE_UNAVAILABLE,
                    "the package source " + url + " " + problem + ".",
                    result.output().lines().limit(EVIDENCE_LINES).toList(),
                    List.of("correct the repository, or choose another one: " + ENABLE));
        }
    }
}
