// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.engine.Messages;
import net.statemesh.databases.postgres.plan.Coverage;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.machine.Json;
import net.statemesh.machine.Sha256;
import net.statemesh.machine.Tls;
import org.jspecify.annotations.Nullable;

/**
 * The agent's own objects beside pgBackRest's files, so that a restore needs only the bucket. It signs its few requests
 * itself, because the AWS SDK would take memory from every database.
 */
final class ArchiveObjects implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final String COVERAGE = "coverage-1.json";
    private static final Path PUBLIC_AUTHORITIES = Path.of("/etc/ssl/certs/ca-certificates.crt");
    private static final int MAX_BYTES = 512 << 10;
    private static final String SIGNED_HEADERS = "host;x-amz-content-sha256;x-amz-date";
    private static final Pattern ERROR_CODE = Pattern.compile("<Code>(\\w{1,64})</Code>");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final Declaration.Repository repository;
    private @Nullable BoundedHttpClient http;

    ArchiveObjects(Declaration.Repository repository) {
        this.repository = repository;
    }

    static String authorities(Declaration.Repository repository) throws IOException {
        String own = repository.authorities();
        return own == null || own.isBlank() ? Files.readString(PUBLIC_AUTHORITIES) : own;
    }

    Coverage readCoverage() throws IOException, InterruptedException {
        Optional<byte[]> stored = get(COVERAGE);
        return stored.isEmpty() ? Coverage.NONE : Json.tolerant().readValue(stored.get(), Coverage.class);
    }

    void writeCoverage(Coverage coverage, Duration timeout) throws IOException, InterruptedException {
        put(COVERAGE, Json.bytes(coverage), timeout);
    }

    Optional<byte[]> get(String name) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = send("GET", name, new byte[0], TIMEOUT);
        return response.statusCode() != 200 && errorCode(response).equals("NoSuchKey")
                ? Optional.empty()
                : Optional.of(body(response));
    }

    void put(String name, byte[] content, Duration timeout) throws IOException, InterruptedException {
        body(send("PUT", name, content, timeout));
    }

    void delete(String name) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = send("DELETE", name, new byte[0], TIMEOUT);
        if (!errorCode(response).equals("NoSuchKey")) {
            body(response);
        }
    }

    private byte[] body(HttpResponse<byte[]> response) throws IOException {
        if (response.statusCode() != 200 && response.statusCode() != 204) {
            throw new IOException("The bucket " + repository.bucket() + " responded with " + errorCode(response)
                    + ". Check its URL, access key and quota.");
        }
        return response.body();
    }

    private static String errorCode(HttpResponse<byte[]> response) {
        Matcher code = ERROR_CODE.matcher(new String(response.body(), StandardCharsets.UTF_8));
        return code.find() ? code.group(1) : "status " + response.statusCode();
    }

    private HttpResponse<byte[]> send(String method, String name, byte[] body, Duration timeout)
            throws IOException, InterruptedException {
        try {
            return client().send(signed(method, name, body), MAX_BYTES, timeout);
        } catch (IOException | GeneralSecurityException e) {
            String cause = Stream.<Throwable>iterate(e.getCause(), Objects::nonNull, Throwable::getCause)
                    .map(Throwable::getMessage)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseGet(() -> Messages.of(e));
            throw new IOException("The bucket at " + repository.endpoint() + " is not reachable: " + cause, e);
        }
    }

    private synchronized BoundedHttpClient client() throws IOException, GeneralSecurityException {
        if (http == null) {
            InputStream pem = new ByteArrayInputStream(authorities(repository).getBytes(StandardCharsets.UTF_8));
            SSLContext tls = Tls.context(
                    "TLS",
                    null,
                    Tls.trust(CertificateFactory.getInstance("X.509").generateCertificates(pem)));
            http = new BoundedHttpClient(options -> options.sslContext(tls).connectTimeout(TIMEOUT));
        }
        return http;
    }

    /** Uses Signature Version 4. The names in a repository have no characters that need encoding. */
    private HttpRequest signed(String method, String name, byte[] body) throws GeneralSecurityException {
        URI url = URI.create(repository.location().replace(":443/", "/") + "/" + name);
        String time = TIME.format(Instant.now());
        String hash = hash(body);
        List<String> scope = List.of(time.substring(0, time.indexOf('T')), repository.region(), "s3", "aws4_request");
        String request = String.join(
                "\n",
                method,
                url.getPath(),
                "",
                "host:" + url.getAuthority(),
                "x-amz-content-sha256:" + hash,
                "x-amz-date:" + time,
                "",
                SIGNED_HEADERS,
                hash);
        byte[] key = ("AWS4" + repository.secretKey()).getBytes(StandardCharsets.UTF_8);
        for (String part : scope) {
            key = hmac(key, part);
        }
        byte[] signature = hmac(
                key,
                String.join(
                        "\n",
                        "AWS4-HMAC-SHA256",
                        time,
                        String.join("/", scope),
                        hash(request.getBytes(StandardCharsets.UTF_8))));
        return HttpRequest.newBuilder(url)
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                // Buckets with object lock require this header.
                .header(
                        "Content-MD5",
                        Base64.getEncoder()
                                .encodeToString(MessageDigest.getInstance("MD5").digest(body)))
                .header("x-amz-content-sha256", hash)
                .header("x-amz-date", time)
                .header(
                        "Authorization",
                        "AWS4-HMAC-SHA256 Credential=%s/%s,SignedHeaders=%s,Signature=%s"
                                .formatted(
                                        repository.accessKey(),
                                        String.join("/", scope),
                                        SIGNED_HEADERS,
                                        HexFormat.of().formatHex(signature)))
                .build();
    }

    private static String hash(byte[] content) {
        return HexFormat.of().formatHex(Sha256.of(content));
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public synchronized void close() {
        if (http != null) {
            http.close();
        }
    }
}
