// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import net.statemesh.objects.declaration.Declaration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.checksums.DefaultChecksumAlgorithm;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;

/** An HTTP request that the AWS SDK's signer signs, and that a test can change before it is sent byte for byte. */
final class Request {
    private final InetSocketAddress server;
    private final String method;
    private final String target;
    private final Map<String, String> headers = new TreeMap<>();
    private final List<Consumer<SignRequest.Builder<AwsBasicCredentials>>> signing = new ArrayList<>();
    private Instant time;
    private String host;
    private Declaration.Key key;
    private byte[] body = {};

    Request(InetSocketAddress server, Instant time, String method, String target) {
        this.server = server;
        this.time = time;
        this.method = method;
        this.target = target;
        this.host = "127.0.0.1:" + server.getPort();
    }

    /** Null sends the request without a signature. */
    Request as(Declaration.Key sender) {
        key = sender;
        return this;
    }

    Request host(String authority) {
        host = authority;
        return this;
    }

    Request at(Instant signedAt) {
        time = signedAt;
        return this;
    }

    Request headers(String... namesAndValues) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            headers.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return this;
    }

    Request body(String text) {
        return body(text.getBytes(UTF_8));
    }

    Request body(byte[] content) {
        body = content;
        return this;
    }

    Request signing(Consumer<SignRequest.Builder<AwsBasicCredentials>> change) {
        signing.add(change);
        return this;
    }

    Request presigned(Duration validity) {
        return signing(
                sign -> sign.putProperty(AwsV4HttpSigner.AUTH_LOCATION, AwsV4HttpSigner.AuthLocation.QUERY_STRING)
                        .putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, validity)
                        .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false));
    }

    /** Sends the body in the aws-chunked encoding. */
    Request streamed(boolean isSigned, boolean hasTrailer) {
        return signing(sign -> sign.putProperty(AwsV4HttpSigner.CHUNK_ENCODING_ENABLED, true)
                .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, isSigned)
                .putProperty(AwsV4HttpSigner.CHECKSUM_ALGORITHM, hasTrailer ? DefaultChecksumAlgorithm.CRC32 : null));
    }

    Response send() {
        return send(UnaryOperator.identity());
    }

    /** The change receives the signed request with one character per byte. */
    Response send(UnaryOperator<String> change) {
        try (Socket socket = open(change)) {
            socket.shutdownOutput();
            return Response.parse(socket.getInputStream().readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends the request and leaves the connection open. */
    Socket open(UnaryOperator<String> change) throws IOException {
        byte[] wire = change.apply(wire()).getBytes(ISO_8859_1);
        Socket socket = new Socket(server.getAddress(), server.getPort());
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(wire);
        return socket;
    }

    String wire() throws IOException {
        // The signer leaves a payload unsigned only for HTTPS. The scheme is not part of the signature.
        SdkHttpRequest.Builder http = SdkHttpRequest.builder()
                .method(SdkHttpMethod.fromValue(method))
                .uri(URI.create("https://" + host + target))
                .putHeader("Host", host)
                .putHeader("Content-Length", String.valueOf(body.length));
        headers.forEach(http::putHeader);
        SdkHttpRequest request = http.build();
        byte[] content = body;
        if (key != null) {
            SignedRequest signed = sign(request);
            request = signed.request();
            content = signed.payload().orElseThrow().newStream().readAllBytes();
        }
        StringBuilder wire = new StringBuilder(method + " " + request.encodedPath())
                .append(request.encodedQueryParameters()
                        .map(query -> "?" + query)
                        .orElse(""))
                .append(" HTTP/1.1\r\n");
        request.forEachHeader((name, values) -> wire.append(name + ": " + String.join(",", values) + "\r\n"));
        return wire + "\r\n" + new String(content, ISO_8859_1);
    }

    private SignedRequest sign(SdkHttpRequest request) {
        SignRequest.Builder<AwsBasicCredentials> sign = SignRequest.builder(
                        AwsBasicCredentials.create(key.accessKeyId(), key.secretAccessKey()))
                .request(request)
                .payload(ContentStreamProvider.fromByteArrayUnsafe(body))
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1")
                .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)
                .putProperty(HttpSigner.SIGNING_CLOCK, Clock.fixed(time, ZoneOffset.UTC));
        signing.forEach(change -> change.accept(sign));
        return AwsV4HttpSigner.create().sign(sign.build());
    }
}
