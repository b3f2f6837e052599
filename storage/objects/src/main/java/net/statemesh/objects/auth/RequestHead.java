// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.objects.http.Exchange;
import net.statemesh.objects.protocol.Percent;
import net.statemesh.objects.protocol.S3Error;
import org.jspecify.annotations.Nullable;

/** The decoded target and the headers of a request, with the bucket and key that they address. */
public final class RequestHead {
    public static final int MAX_KEY_BYTES = 1024;

    private final Exchange exchange;
    private final String rawPath;
    private final String path;
    private final Map<String, String> query;
    private final Map<String, String> headers = new TreeMap<>();
    private final List<String> sentHeaderNames = new ArrayList<>();
    private final boolean isVirtualHosted;
    private final String bucket;
    private final String key;

    public RequestHead(Exchange exchange, List<String> domains) {
        this.exchange = exchange;
        String target = exchange.target();
        if (!target.startsWith("/")) {
            throw S3Error.INVALID_URI.with("The request target must begin with a slash.");
        }
        int question = target.indexOf('?');
        rawPath = question < 0 ? target : target.substring(0, question);
        path = Percent.decode(rawPath);
        query = question < 0 ? Map.of() : Percent.decodeQuery(target.substring(question + 1));
        for (Map.Entry<String, String> header : exchange.headers()) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            sentHeaderNames.add(name);
            headers.merge(name, header.getValue(), (a, b) -> a + "," + b);
        }
        query.forEach(this::adoptAsHeader);

        String hosted = hostedBucket(headers.getOrDefault("host", ""), domains);
        int slash = path.indexOf('/', 1);
        isVirtualHosted = hosted != null;
        bucket = hosted != null ? hosted : path.substring(1, slash < 0 ? path.length() : slash);
        key = hosted != null ? path.substring(1) : slash < 0 ? "" : path.substring(slash + 1);
        checkKeyLength(key);
    }

    /**
     * An anonymous read of an object on behalf of a website's visitor. It has no parameters, and only the named
     * headers.
     */
    public RequestHead(Exchange exchange, String bucket, String key, List<String> headerNames) {
        this.exchange = exchange;
        this.bucket = bucket;
        this.key = key;
        path = "/" + key;
        rawPath = Percent.encodePath(path);
        query = Map.of();
        isVirtualHosted = true;
        for (String name : headerNames) {
            exchange.headers().getAll(name).forEach(value -> headers.merge(name, value, (a, b) -> a + "," + b));
        }
    }

    public static void checkKeyLength(String key) {
        int length = key.getBytes(UTF_8).length;
        if (length > MAX_KEY_BYTES) {
            throw S3Error.KEY_TOO_LONG.with(
                    "The key has " + length + " bytes, but at most " + MAX_KEY_BYTES + " are allowed.");
        }
    }

    /** Presigned URLs carry {@code x-amz-*} headers as parameters. */
    private void adoptAsHeader(String parameter, String value) {
        String name = parameter.toLowerCase(Locale.ROOT);
        // The JavaScript SDK presigns uploads with the checksum of an empty body, and S3 ignores that.
        boolean isPlaceholder = name.equals("x-amz-checksum-crc32") && value.equals("AAAAAA==");
        if (name.startsWith("x-amz-") && !isPlaceholder) {
            String earlier = headers.put(name, Percent.asHeader(value));
            if (earlier != null && !earlier.equals(headers.get(name))) {
                throw S3Error.INVALID_ARGUMENT.with(name + " has different values in the query and in the headers.");
            }
        }
    }

    /** Returns the bucket that a Host header names, or null for a path-style request. */
    public static @Nullable String hostedBucket(String authority, List<String> domains) {
        int colon = authority.lastIndexOf(':');
        String host = (colon < 0 ? authority : authority.substring(0, colon)).toLowerCase(Locale.ROOT);
        String shortest = null;
        for (String domain : domains) {
            if (host.equals(domain)) {
                return null;
            }
            int length = host.length() - domain.length() - 1;
            if (host.endsWith("." + domain) && (shortest == null || length < shortest.length())) {
                shortest = host.substring(0, length);
            }
        }
        return shortest;
    }

    public Exchange exchange() {
        return exchange;
    }

    public String method() {
        return exchange.method();
    }

    /** Empty for a request to the service. */
    public String bucket() {
        return bucket;
    }

    /** Empty for a request to the service or to a bucket. */
    public String key() {
        return key;
    }

    public boolean isVirtualHosted() {
        return isVirtualHosted;
    }

    String rawPath() {
        return rawPath;
    }

    String path() {
        return path;
    }

    /** The lowercase names of the headers of an S3 request, without the {@code x-amz-*} parameters. */
    List<String> sentHeaderNames() {
        return sentHeaderNames;
    }

    public Map<String, String> query() {
        return query;
    }

    /** The headers and {@code x-amz-*} parameters, sorted by their lowercase names. */
    public Map<String, String> headers() {
        return headers;
    }

    public @Nullable String header(String name) {
        return headers.get(name);
    }
}
