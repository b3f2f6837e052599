// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.channels.ReadableByteChannel;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.machine.AddressScope;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/**
 * A folder in a bucket of any S3-compatible store. It is thread-safe, and calls block and retry. Every attempt first
 * checks the host's addresses with {@link #isAllowed}. Object names are not validated. The message of each IOException
 * is for the bucket's owner.
 */
public final class S3Folder implements AutoCloseable {
    /** The groups are the endpoint, the host, the bucket, and the folder with its leading slash. */
    private static final Pattern URL =
            Pattern.compile("(https?://([\\w.-]+|\\[[\\p{XDigit}:]+])(?::\\d{1,5})?)/([\\w.-]+)((?:/[\\w.-]+)*)");

    private static final int MAX_EMPTY_PAGES = 1_000;
    private static final int MAX_PORT = 65_535;
    private static final Pattern HOST_LABEL = Pattern.compile("[a-z0-9][a-z0-9-]{1,61}[a-z0-9]");
    private static final Pattern IP_ADDRESS = Pattern.compile("[\\d.]+|\\[.*");

    private final String field;
    private final String url;
    private final String host;
    private final String bucket;
    private final String folder;
    private final S3Access access;
    private final boolean privateEndpoints;
    private final S3Connection connection;
    private final S3Client client;

    /** An object, or with a name that ends in a slash, a subfolder. The name is relative to the listed prefix. */
    public record Listed(String name, long sizeBytes, Instant modified, String etag) {}

    /**
     * Checks the endpoint, but sends no request.
     *
     * @param field what errors call the URL
     * @param privateEndpoints allows plain HTTP, and addresses of private networks or of this machine
     */
    public S3Folder(String field, String url, S3Access access, boolean privateEndpoints, S3Connection connection)
            throws IOException {
        Matcher parts = URL.matcher(url);
        if (!parts.matches() || (!privateEndpoints && !url.startsWith("https:"))) {
            throw new IOException(
                    "the " + field + " is '" + url
                            + "': it must be https://HOST/BUCKET/FOLDER, for example https://s3.eu-west-1.amazonaws.com/backups/db");
        }
        this.field = field;
        this.url = url;
        this.access = access;
        this.privateEndpoints = privateEndpoints;
        this.connection = connection;
        bucket = parts.group(3);
        folder = (parts.group(4) + "/").substring(1);
        // The SDK would fall back to path style, and contact another host than the one that is checked below.
        if (access.virtualHosted()
                && (IP_ADDRESS.matcher(parts.group(2)).matches()
                        || !HOST_LABEL.matcher(bucket).matches())) {
            throw new IOException("virtual-hosted requests need a host name, and a bucket name of 3 to 63 characters"
                    + " from a-z, 0-9 and '-': use --addressing-style path for " + url);
        }
        host = access.virtualHosted() ? bucket + "." + parts.group(2) : parts.group(2);
        requireAllowed();
        URI endpoint = URI.create(parts.group(1));
        if (endpoint.getHost() == null || endpoint.getPort() > MAX_PORT) {
            throw new IOException("the " + field + " is '" + url + "': its host must be an IP address or a DNS name"
                    + " without underscores, and its port at most " + MAX_PORT);
        }
        client = connection.client(endpoint, access, this::guardAttempt);
    }

    /** The name can get a new address between two attempts. A lookup that fails at that time is retried. */
    private void guardAttempt() {
        try {
            requireAllowed();
        } catch (IOException e) {
            throw e.getCause() instanceof UnknownHostException
                    ? RetryableException.create(e.getMessage(), e)
                    : new UncheckedIOException(e);
        }
    }

    /** The JDK caches the lookup, and the connection that follows uses the same cache. */
    private void requireAllowed() throws IOException {
        try {
            if (!Stream.of(connection.resolve(host)).allMatch(address -> isAllowed(address, privateEndpoints))) {
                throw new IOException(host + " has a private or link-local address, which this zone does not allow:"
                        + " use a store with a public address");
            }
        } catch (UnknownHostException e) {
            throw new IOException("the host name " + host + " does not resolve: check the " + field, e);
        }
    }

    /**
     * Returns whether a customer's store may have this address. Link-local and multicast addresses are never allowed.
     */
    public static boolean isAllowed(InetAddress address, boolean privateEndpoints) {
        return AddressScope.of(address).isAllowed(privateEndpoints);
    }

    /** Returns an object, silently cut at {@code maxBytes}, or empty if it does not exist. */
    public Optional<byte[]> get(String name, int maxBytes) throws IOException {
        return get(name, GetObjectRequest.builder(), maxBytes);
    }

    /**
     * Returns a range of an object, or empty if it does not exist. With an ETag, a changed object fails with status
     * 412.
     */
    public Optional<byte[]> get(String name, long offset, int length, @Nullable String etag) throws IOException {
        String range = "bytes=" + offset + "-" + (offset + length - 1);
        return get(name, GetObjectRequest.builder().range(range).ifMatch(etag), length);
    }

    private Optional<byte[]> get(String name, GetObjectRequest.Builder request, int maxBytes) throws IOException {
        return exchange("read", name, () -> {
            try {
                return Optional.of(client.getObject(
                        request.bucket(bucket).key(folder + name).build(),
                        (response, body) -> read(response, body, maxBytes)));
            } catch (NoSuchKeyException _) {
                return Optional.empty();
            }
        });
    }

    /** Runs inside the SDK's retry loop, so that a response that breaks off is requested again. */
    private static byte[] read(GetObjectResponse response, InputStream body, int maxBytes) {
        try {
            Long length = response.contentLength();
            if (length == null || length < 0) {
                return body.readNBytes(maxBytes);
            }
            byte[] content = new byte[(int) Math.min(length, maxBytes)];
            if (body.readNBytes(content, 0, content.length) < content.length) {
                throw RetryableException.create("the response ended early");
            }
            return content;
        } catch (IOException e) {
            throw RetryableException.create("the response ended early", e);
        }
    }

    public void put(String name, byte[] content) throws IOException {
        // RequestBody.fromBytes would copy the content.
        RequestBody body = RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(content), content.length, "application/octet-stream");
        exchange(
                "write",
                name,
                () -> client.putObject(request -> request.bucket(bucket).key(folder + name), body));
    }

    /** Starts to write an object of unknown size. */
    public S3Upload upload(String name) throws IOException {
        return new S3Upload(this, client, bucket, folder + name, name);
    }

    /** Reads an object in ranges, so that a broken connection repeats only one of them. */
    public ReadableByteChannel download(String name, long sizeBytes) {
        return new S3Download(this, name, sizeBytes);
    }

    public void delete(String name) throws IOException {
        exchange("delete", name, () -> {
            try {
                client.deleteObject(request -> request.bucket(bucket).key(folder + name));
                return true;
            } catch (NoSuchKeyException _) {
                return false; // Amazon reports success for an object that is already gone, but other stores do not.
            }
        });
    }

    /**
     * Passes all objects below a prefix to a visitor, until it returns false. An incomplete listing throws.
     *
     * @param shallow whether subfolders are listed instead of their objects
     */
    public void list(String prefix, boolean shallow, Predicate<Listed> visitor) throws IOException {
        String start = folder + prefix;
        String token = null;
        int emptyPages = 0;
        List<Listed> previous = List.of();
        while (true) {
            ListObjectsV2Request request = ListObjectsV2Request.builder()
                    .bucket(bucket)
                    .prefix(start)
                    .delimiter(shallow ? "/" : null)
                    .continuationToken(token)
                    .build();
            ListObjectsV2Response page = exchange("list", prefix, () -> client.listObjectsV2(request));
            List<Listed> listed = entries(page, start);
            if (!listed.stream().allMatch(visitor)) {
                return;
            }
            token = page.nextContinuationToken();
            boolean hasToken = token != null && !token.isEmpty();
            if (page.isTruncated() == null ? !hasToken : !page.isTruncated()) {
                return;
            }
            emptyPages = listed.isEmpty() || listed.equals(previous) ? emptyPages + 1 : 0;
            if (!hasToken || emptyPages > MAX_EMPTY_PAGES) {
                throw new IOException("the store at " + url
                        + " returns an incomplete listing: it must support ListObjectsV2 with continuation tokens");
            }
            previous = listed;
        }
    }

    private static List<Listed> entries(ListObjectsV2Response page, String start) {
        Stream<Listed> objects = page.contents().stream()
                .filter(object -> object.key().startsWith(start))
                .map(object -> new Listed(
                        object.key().substring(start.length()),
                        Objects.requireNonNullElse(object.size(), 0L),
                        Objects.requireNonNullElse(object.lastModified(), Instant.EPOCH),
                        Objects.requireNonNullElse(object.eTag(), "")));
        Stream<Listed> folders = page.commonPrefixes().stream()
                .filter(common -> common.prefix().startsWith(start))
                .map(common -> new Listed(common.prefix().substring(start.length()), 0, Instant.EPOCH, ""));
        return Stream.concat(objects, folders).toList();
    }

    <T> T exchange(String verb, String name, Supplier<T> exchange) throws IOException {
        requireAllowed();
        try {
            return exchange.get();
        } catch (SdkException e) {
            throw new S3Failure(url, bucket, access, verb, name, connection.maxAttempts(), e);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
