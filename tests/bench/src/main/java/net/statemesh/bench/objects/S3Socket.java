// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.objects;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

/** A connection that sends requests which were signed beforehand, so that the client takes little of the CPUs that it shares with the server. */
final class S3Socket implements AutoCloseable {
    private static final int BLOCK_BYTES = 256 << 10;
    private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: (\\d+)");

    private final SocketChannel socket;
    private final ByteBuffer content = ByteBuffer.allocateDirect(BLOCK_BYTES);
    private final ByteBuffer input = ByteBuffer.allocateDirect(BLOCK_BYTES);
    private final byte[] head = new byte[2048];

    S3Socket(int port) throws IOException {
        socket = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .setOption(StandardSocketOptions.TCP_NODELAY, true);
        while (content.hasRemaining()) {
            content.putLong(ThreadLocalRandom.current().nextLong());
        }
    }

    /** Returns the head of a request to the bucket. As over HTTPS, the signature does not cover the body. */
    static byte[] sign(int port, String method, String rest, long bodyBytes) {
        String target = "/" + StoreProcess.BUCKET + rest;
        SdkHttpRequest request = SdkHttpRequest.builder()
                .method(SdkHttpMethod.fromValue(method))
                .uri(URI.create("https://127.0.0.1:" + port + target))
                .build();
        StringBuilder head =
                new StringBuilder(method + " " + target + " HTTP/1.1\r\nContent-Length: " + bodyBytes + "\r\n");
        AwsV4HttpSigner.create()
                .sign(sign -> sign.identity(
                                AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY))
                        .request(request)
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1")
                        .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false))
                .request()
                .forEachHeader((name, values) -> head.append(name + ": " + values.getFirst() + "\r\n"));
        return head.append("\r\n").toString().getBytes(ISO_8859_1);
    }

    /** Returns the length of the response's body, and fails unless its status is 200. */
    long send(byte[] request, long bodyBytes) throws IOException {
        ByteBuffer[] buffers = {ByteBuffer.wrap(request), content};
        long rest = bodyBytes;
        do {
            // Garage would store equal blocks only once.
            content.clear().putLong(0, ThreadLocalRandom.current().nextLong()).limit((int) Math.min(rest, BLOCK_BYTES));
            rest -= content.remaining();
            while (buffers[0].hasRemaining() || content.hasRemaining()) {
                socket.write(buffers);
            }
        } while (rest > 0);
        return receive();
    }

    private long receive() throws IOException {
        input.clear();
        String text = "";
        while (!text.contains("\r\n\r\n")) {
            read();
            int length = Math.min(input.position(), head.length);
            input.get(0, head, 0, length);
            text = new String(head, 0, length, ISO_8859_1);
        }
        Matcher length = LENGTH.matcher(text);
        if (!text.startsWith("HTTP/1.1 200") || !length.find()) {
            throw new IOException("The request failed: " + text);
        }
        long bodyBytes = Long.parseLong(length.group(1));
        for (long rest = text.indexOf("\r\n\r\n") + 4 + bodyBytes - input.position();
                rest > 0;
                rest -= input.position()) {
            input.clear();
            read();
        }
        return bodyBytes;
    }

    private void read() throws IOException {
        if (socket.read(input) <= 0) {
            throw new EOFException("The response is incomplete.");
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
