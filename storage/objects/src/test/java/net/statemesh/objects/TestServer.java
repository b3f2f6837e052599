// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.statemesh.machine.Parts;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Permission;
import net.statemesh.objects.declaration.Status;
import net.statemesh.objects.protocol.Percent;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A server in this process with one bucket, a key for each permission, a foreign key, and a clock that tests can advance. */
final class TestServer implements AutoCloseable {
    static final String BUCKET = "photos";
    static final String FOREIGN_BUCKET = "foreign";
    static final String DOMAIN = "objects.test";
    static final Declaration.Key ADMIN = key("admin", "*", Permission.ADMIN);
    static final Declaration.Key WRITER = key("writer", BUCKET, Permission.WRITE);
    static final Declaration.Key READER = key("reader", BUCKET, Permission.READ);
    static final Declaration.Key FOREIGN = key("foreigner", FOREIGN_BUCKET, Permission.ADMIN);
    static final int PART_BYTES = 5 << 20;

    final Path folder;
    private final Parts clients = new Parts();
    private volatile Duration offset = Duration.ZERO;
    private ObjectServer server;
    private S3Client sdk;

    TestServer(Path folder) throws IOException {
        this.folder = folder;
        Files.write(folder.resolve("declaration"), Declaration.EMPTY.toJson());
        start();
        declare(Declaration.Bucket.named(BUCKET));
    }

    private static Declaration.Key key(String id, String bucket, Permission permission) {
        return new Declaration.Key(id, id + "-secret", Map.of(bucket, permission), false);
    }

    private void start() throws IOException {
        server = ObjectServer.start(new ObjectServer.Options(
                folder.resolve("store"),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                folder.resolve("declaration"),
                folder.resolve("token"),
                this::now,
                Duration.ZERO));
        sdk = null;
    }

    void restart() throws IOException {
        close();
        start();
    }

    ObjectServer server() {
        return server;
    }

    Instant now() {
        return Instant.now().plus(offset);
    }

    /** Advances the server's clock and applies the rules that depend on it. Afterwards only {@link #request} signs with the right time. */
    void advance(Duration time) {
        offset = offset.plus(time);
        server.store().expire();
    }

    static Declaration declaration(long generation, List<String> deleted, Declaration.Bucket... buckets) {
        return new Declaration(
                generation,
                "us-east-1",
                List.of(DOMAIN),
                Stream.concat(Stream.of(Declaration.Bucket.named(FOREIGN_BUCKET)), Stream.of(buckets))
                        .toList(),
                List.of(ADMIN, WRITER, READER, FOREIGN),
                deleted);
    }

    void declare(Declaration.Bucket... buckets) {
        assertThat(server.declare(declaration(1, List.of(), buckets))).isTrue();
    }

    Status.Bucket usage() throws IOException {
        return server.status().buckets().stream()
                .filter(bucket -> bucket.uid().equals(BUCKET))
                .findAny()
                .orElse(null);
    }

    /** The data files that remain after everything unused has been removed. */
    List<Path> dataFiles() throws IOException {
        server.store().reclaim();
        try (Stream<Path> files = Files.walk(folder.resolve("store/data"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    /** The Java SDK with its defaults, except that it does not retry. */
    static S3ClientBuilder sdk(URI endpoint, Declaration.Key key) {
        return S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(key.accessKeyId(), key.secretAccessKey())))
                .overrideConfiguration(settings -> settings.retryStrategy(AwsRetryStrategy.doNotRetry()));
    }

    S3Client sdk() {
        if (sdk == null) {
            sdk = clients.keep(sdk(server.endpoint(), ADMIN).build());
        }
        return sdk;
    }

    /** A request with the admin key. The target is percent-encoded. */
    Request request(String method, String target) {
        return new Request(server.address(), now(), method, target).as(ADMIN);
    }

    /** A request to the bucket. The rest of the target begins with a slash or a question mark. */
    Request to(String method, String rest) {
        return request(method, "/" + BUCKET + rest);
    }

    Response put(String key, String content, String... headers) {
        return to("PUT", "/" + Percent.encodePath(key))
                .headers(headers)
                .body(content)
                .send()
                .succeeded();
    }

    /** Returns the content, or the code of the error. */
    String get(String key) {
        return to("GET", "/" + Percent.encodePath(key)).send().textOrCode();
    }

    void configure(String setting, String document) {
        to("PUT", "?" + setting).body(document).send().succeeded();
    }

    void versioning(String status) {
        configure("versioning", "<VersioningConfiguration><Status>" + status + "</Status></VersioningConfiguration>");
    }

    List<String> keys() {
        return to("GET", "?list-type=2").send().succeeded().all("Key");
    }

    static byte[] bytes(long seed, int size) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    /** The status and the code with which a call of the SDK fails. */
    static String errorOf(ThrowingCallable call) {
        S3Exception error = catchThrowableOfType(S3Exception.class, call);
        return error == null
                ? "no error"
                : error.statusCode() + " " + error.awsErrorDetails().errorCode();
    }

    @Override
    public void close() {
        clients.close();
        server.close();
    }
}
