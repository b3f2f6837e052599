// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.upstream;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.Sha256;
import net.statemesh.machine.HttpCall;
import net.statemesh.machine.ListenAddress;

/** Copies an artifact to a local file and verifies its checksum. */
final class Download {
    private static final int ATTEMPTS = 3;
    private static final int STALL_MILLIS = 30_000;
    private static final long MAX_BYTES = 1L << 30;
    private static final long REPORT_BYTES = 16L << 20;

    private Download() {}

    static void verified(Artifact artifact, Path file, Consumer<String> progress) throws IOException {
        if (artifact.source().getScheme().equals("file")) {
            try (OutputStream out = Files.newOutputStream(file)) {
                Files.copy(Path.of(artifact.source()), out);
            }
        } else {
            withRetries(artifact.source(), file, progress);
        }
        String actual = Sha256.of(file);
        if (!actual.equals(artifact.sha256())) {
            throw new StateMeshException(
                    ClusterErrors.CHECKSUM_MISMATCH,
                    artifact.source() + " has the wrong checksum and was not installed.",
                    List.of("expected SHA-256: " + artifact.sha256(), "actual SHA-256:   " + actual),
                    List.of("obtain the file again, and check whether a proxy changes downloads"));
        }
    }

    private static void withRetries(URI source, Path file, Consumer<String> progress) {
        List<String> failures = new ArrayList<>();
        while (failures.size() < ATTEMPTS) {
            progress.accept("downloading " + source);
            try {
                transfer(source, file, progress);
                return;
            } catch (IOException | IllegalArgumentException e) {
                failures.add(e.toString());
            }
        }
        throw new StateMeshException(
                ClusterErrors.BINARY_UNAVAILABLE,
                source + " could not be downloaded in " + ATTEMPTS + " attempts.",
                failures.stream().distinct().toList(),
                List.of(
                        "check the network, the clock and the variable https_proxy, then run the same command again",
                        "or install the package statemesh-upstream, or pass --binaries DIR"));
    }

    private static void transfer(URI source, Path file, Consumer<String> progress) throws IOException {
        long totalBytes = 0;
        try (HttpCall call = new HttpCall(source, proxy(source), STALL_MILLIS, STALL_MILLIS);
                InputStream in = call.body(MAX_BYTES);
                OutputStream out = Files.newOutputStream(file)) {
            byte[] buffer = new byte[1 << 16];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                out.write(buffer, 0, count);
                totalBytes += count;
                if (totalBytes % REPORT_BYTES < count) {
                    progress.accept((totalBytes >> 20) + " MiB downloaded");
                }
            }
        }
    }

    private static Proxy proxy(URI source) throws IOException {
        String setting =
                System.getenv().getOrDefault("https_proxy", System.getenv().getOrDefault("HTTPS_PROXY", ""));
        if (setting.isEmpty() || !source.getScheme().equals("https")) {
            return Proxy.NO_PROXY;
        }
        return new Proxy(
                Proxy.Type.HTTP,
                ListenAddress.parse(setting.replaceAll("^http://|/$", ""))
                        .orElseThrow(() -> new IOException("https_proxy must have the form http://HOST:PORT")));
    }
}
