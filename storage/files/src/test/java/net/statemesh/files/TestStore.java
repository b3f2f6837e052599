// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import net.statemesh.objects.ObjectServer;
import net.statemesh.s3.S3Access;

/** The real S3 servers that the tests run on loopback. Each has the bucket {@value #BUCKET}. */
enum TestStore {
    STATEMESH {
        @Override
        int start(Path folder, Parts parts) throws IOException {
            return parts.keep(ObjectServer.startLocal(
                            Files.createDirectories(folder), KEYS.accessKey(), KEYS.secretKey(), BUCKET))
                    .address()
                    .getPort();
        }
    },
    SEAWEEDFS {
        @Override
        int start(Path folder, Parts parts) throws Exception {
            Files.writeString(Files.createDirectories(folder).resolve("s3.json"), """
                    {"identities": [{"name": "test", "credentials": [{"accessKey": "%s", "secretKey": "%s"}], "actions": ["Admin"]}]}
                    """.formatted(
                            KEYS.accessKey(), KEYS.secretKey()));
            List<String> command = new ArrayList<>(List.of(
                    "weed",
                    "server",
                    "-dir=.",
                    "-ip=127.0.0.1",
                    "-ip.bind=127.0.0.1",
                    "-master.telemetry=false",
                    "-master.raftHashicorp",
                    "-master.volumeSizeLimitMB=1000",
                    "-volume.max=32",
                    "-s3",
                    "-s3.config=s3.json",
                    "-s3.port.iceberg=0",
                    "-s3.localSocket=s3.sock",
                    "-filer.localSocket=filer.sock"));
            Iterator<Integer> ports = FreePorts.several(8).iterator();
            int port = 0;
            for (String server : List.of("master", "volume", "filer", "s3")) {
                port = ports.next();
                command.addAll(List.of("-" + server + ".port=" + port, "-" + server + ".port.grpc=" + ports.next()));
            }
            Process weed = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("log").toFile())
                    .start();
            parts.keep(() -> weed.destroyForcibly().waitFor());
            String createBucket =
                    "curl -q -sf --noproxy '*' -X PUT --aws-sigv4 aws:amz:%s:s3 -u %s:%s -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' http://127.0.0.1:%d/%s"
                            .formatted(KEYS.region(), KEYS.accessKey(), KEYS.secretKey(), port, BUCKET);
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> Shell.attempt(folder, createBucket).succeeded());
            return port;
        }
    };

    static final String BUCKET = "files";
    static final S3Access KEYS = new S3Access("us-east-1", "test-access-key", "test-secret-key-0123456789");

    /** Returns the port. */
    abstract int start(Path folder, Parts parts) throws Exception;
}
