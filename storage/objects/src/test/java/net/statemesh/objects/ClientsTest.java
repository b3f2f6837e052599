// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static net.statemesh.objects.TestServer.BUCKET;
import static net.statemesh.objects.TestServer.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.TrustManager;
import net.statemesh.identity.PemFiles;
import net.statemesh.machine.SystemProgram;
import net.statemesh.machine.Tls;
import net.statemesh.objects.protocol.Hashes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumMode;

/** Third-party clients over HTTPS, with a key that may only read and write. Each is given nothing but the endpoint, the CA and the key. */
@Tag("acceptance")
@Timeout(900)
class ClientsTest extends ServerTest {
    private static final Map<String, byte[]> FILES = Map.of(
            "empty",
            new byte[0],
            "a b+c&d%20.txt",
            bytes(1, 10),
            "sub/medium",
            bytes(2, 300_000),
            "large",
            bytes(3, 18 << 20));

    @TempDir
    private Path home;

    @AutoClose
    private TlsProxy proxy;

    @BeforeEach
    void prepare() throws IOException, GeneralSecurityException {
        proxy = new TlsProxy(s3.server().address());
        PemFiles.publishCertificates(home.resolve("ca.pem"), proxy.roots());
        Files.createDirectories(home.resolve("up/sub"));
        for (Map.Entry<String, byte[]> file : FILES.entrySet()) {
            Files.write(home.resolve("up").resolve(file.getKey()), file.getValue());
        }
    }

    /** Runs a command whose words are separated by spaces. */
    private String run(String command, String... variables) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        command.replace("ENDPOINT", proxy.endpoint().toString()).split(" ", -1))
                .directory(home.toFile());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        home.toString(),
                        "LC_ALL",
                        "C.UTF-8",
                        "AWS_EC2_METADATA_DISABLED",
                        "true",
                        "AWS_ACCESS_KEY_ID",
                        TestServer.WRITER.accessKeyId(),
                        "AWS_SECRET_ACCESS_KEY",
                        TestServer.WRITER.secretAccessKey()));
        for (int i = 0; i < variables.length; i += 2) {
            builder.environment().put(variables[i], variables[i + 1]);
        }
        SystemProgram.Result result =
                SystemProgram.of(builder).limit(Duration.ofMinutes(5)).run();
        assertThat(result.succeeded())
                .withFailMessage("%s: %s%s", command, result.output(), result.errors())
                .isTrue();
        return result.output();
    }

    private void assertDownloaded(String folder) {
        FILES.forEach((name, content) -> assertThat(home.resolve(folder).resolve(name))
                .hasDigest("MD5", Hashes.digest("MD5").digest(content)));
    }

    @Test
    void awsCliSynchronizesMovesAndDeletes() throws Exception {
        String aws = "aws --endpoint-url ENDPOINT --ca-bundle ca.pem s3 ";

        run(aws + "sync up s3://photos/first");
        assertThat(s3.to("HEAD", "/first/large").send().header("etag")).endsWith("-3\"");
        assertThat(run(aws + "sync up s3://photos/first")).isEmpty();
        run(aws + "mv --recursive s3://photos/first s3://photos/second");
        run(aws + "sync s3://photos/second down");
        assertDownloaded("down");
        run(aws + "rm --recursive s3://photos");

        assertThat(s3.keys()).isEmpty();
    }

    @Test
    void boto3UploadsPresignsAndPostsForms() throws Exception {
        try (InputStream script = ClientsTest.class.getResourceAsStream("boto3_client.py")) {
            Files.copy(script, home.resolve("client.py"));
        }

        run("python3 client.py ENDPOINT", "AWS_CA_BUNDLE", "ca.pem");

        assertThat(s3.keys())
                .containsExactly(
                        "../a", "a", "a//b", "a/b", "form default", "form s3v4", "large", "url default", "url s3v4");
    }

    @Test
    void rcloneSynchronizesChecksAndMoves() throws Exception {
        String rclone =
                "rclone --ca-cert ca.pem --s3-provider Other --s3-endpoint ENDPOINT --retries 1 --low-level-retries 1 ";
        String[] key = {
            "RCLONE_S3_ACCESS_KEY_ID",
            TestServer.WRITER.accessKeyId(),
            "RCLONE_S3_SECRET_ACCESS_KEY",
            TestServer.WRITER.secretAccessKey()
        };

        run(rclone + "sync up :s3:photos/first", key);
        // By default, only files above 200 MiB are uploaded in parts.
        run(rclone + "copy --ignore-times --s3-upload-cutoff 8M up :s3:photos/first", key);
        run(rclone + "touch :s3:photos/first/sub/medium", key);
        run(rclone + "move :s3:photos/first :s3:photos/second", key);
        run(rclone + "check up :s3:photos/second", key);
        run(rclone + "sync :s3:photos/second down", key);
        assertDownloaded("down");
        run(rclone + "delete :s3:photos", key);

        assertThat(s3.keys()).isEmpty();
    }

    @Test
    void resticBacksUpPrunesChecksAndRestores() throws Exception {
        String restic = "restic --cacert ca.pem --repo s3:ENDPOINT/photos/repository ";
        String[] password = {"RESTIC_PASSWORD", "words"};
        Files.write(home.resolve("up/temporary"), bytes(4, 8 << 20));

        run(restic + "init", password);
        run(restic + "backup up", password);
        long before = s3.usage().bytes();
        Files.delete(home.resolve("up/temporary"));
        run(restic + "backup up", password);
        run(restic + "forget --keep-last 1 --prune", password);
        run(restic + "check --read-data", password);
        run(restic + "restore latest --target down", password);

        assertDownloaded("down/up");
        assertThat(s3.usage().bytes()).isLessThan(before - (7 << 20));
    }

    @Test
    void javaSdkUploadsAndDownloads() throws IOException {
        Files.createDirectories(home.resolve("down/sub"));
        try (S3Client sdk = TestServer.sdk(proxy.endpoint(), TestServer.WRITER)
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .tlsTrustManagersProvider(() -> new TrustManager[] {Tls.trust(proxy.roots())}))
                .build()) {
            for (String name : FILES.keySet()) {
                assertThat(sdk.putObject(
                                        put -> put.bucket(BUCKET).key(name),
                                        home.resolve("up").resolve(name))
                                .checksumCRC32())
                        .isNotNull();
                sdk.getObject(
                        get -> get.bucket(BUCKET).key(name).checksumMode(ChecksumMode.ENABLED),
                        home.resolve("down").resolve(name));
            }
        }

        assertDownloaded("down");
    }
}
