// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request on the calling thread, for probes and downloads. Unlike {@link BoundedHttpClient}, it keeps no
 * thread, needs only {@code java.base}, and limits the time of each read instead of the total. It follows redirects
 * that keep the scheme.
 */
public final class HttpCall implements AutoCloseable {
    private final HttpURLConnection connection;
    private @Nullable InputStream body;

    public HttpCall(URI url, int connectMillis, int readMillis) throws IOException {
        this(url.toURL().openConnection(), connectMillis, readMillis);
    }

    public HttpCall(URI url, Proxy proxy, int connectMillis, int readMillis) throws IOException {
        this(url.toURL().openConnection(proxy), connectMillis, readMillis);
    }

    private HttpCall(URLConnection opened, int connectMillis, int readMillis) throws IOException {
        if (!(opened instanceof HttpURLConnection http)) {
            throw new MalformedURLException("the URL must begin with http:// or https://");
        }
        connection = http;
        connection.setConnectTimeout(connectMillis);
        connection.setReadTimeout(readMillis);
    }

    /** The URL must begin with {@code https://}. */
    public HttpCall tls(SSLSocketFactory sockets) {
        ((HttpsURLConnection) connection).setSSLSocketFactory(sockets);
        return this;
    }

    public HttpCall withoutRedirects() {
        connection.setInstanceFollowRedirects(false);
        return this;
    }

    public void postJson(byte[] json) throws IOException {
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(json);
        }
    }

    public int status() throws IOException {
        return connection.getResponseCode();
    }

    /** Returns the response's Date header, or 0. */
    public long dateMillis() {
        return connection.getDate();
    }

    /** Returns the response's Content-Length, or -1. */
    public long sizeBytes() {
        return connection.getContentLengthLong();
    }

    /** Throws for a status of 400 or more. The stream throws if the body is too large or incomplete. */
    public InputStream body(long maxBytes) throws IOException {
        InputStream in = connection.getInputStream();
        body = in;
        return new InputStream() {
            private long totalBytes;

            @Override
            public int read() throws IOException {
                byte[] one = readNBytes(1);
                return one.length == 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = in.read(buffer, offset, length);
                totalBytes += Math.max(count, 0);
                if (totalBytes > maxBytes) {
                    throw new IOException("the response is larger than " + maxBytes + " bytes");
                }
                if (count < 0 && totalBytes < sizeBytes()) {
                    throw new IOException(
                            "the connection closed after " + totalBytes + " of " + sizeBytes() + " bytes");
                }
                return count;
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        };
    }

    /** Returns at most {@code maxBytes} of the body, whatever the status. */
    public String text(int maxBytes) throws IOException {
        try (InputStream in =
                status() < HttpURLConnection.HTTP_BAD_REQUEST ? body(maxBytes) : connection.getErrorStream()) {
            return in == null ? "" : new String(in.readNBytes(maxBytes), StandardCharsets.UTF_8);
        }
    }

    /** If the body was read, the JDK keeps the connection for a few seconds for the next call. */
    @Override
    public void close() throws IOException {
        if (body == null) {
            connection.disconnect();
        } else {
            body.close();
        }
    }
}
