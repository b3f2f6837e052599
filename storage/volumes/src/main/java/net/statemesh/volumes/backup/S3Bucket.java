// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.volume.BackupAccess;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A folder in a bucket of any S3-compatible store. */
public final class S3Bucket implements Bucket {
    private static final int MAX_LISTED = 2 * BackupFolder.MAX_EXTENTS;
    private static final int MAX_EMPTY_PAGES = 1_000;
    private static final Pattern HOST_LABEL = Pattern.compile("[a-z0-9][a-z0-9-]{1,61}[a-z0-9]");
    private static final Pattern IP_ADDRESS = Pattern.compile("[\\d.]+|\\[.*");

    private final String url;
    private final String bucket;
    private final String folder;
    private final S3Client client;

    /** Connects to a folder. With {@code mayBeNear}, customers may use plain HTTP, and addresses of private networks or of this machine. */
    public S3Bucket(String url, BackupAccess access, boolean mayBeNear) throws IOException {
        this(url, access, mayBeNear, new S3Connection());
    }

    S3Bucket(String url, BackupAccess access, boolean mayBeNear, S3Connection connection) throws IOException {
        Matcher parts = BackupAccess.URL.matcher(url);
        if (!parts.matches() || (!mayBeNear && !url.startsWith("https:"))) {
            throw new IOException(
                    "the backup URL is '" + url
                            + "': it must be https://HOST/BUCKET/FOLDER, for example https://s3.eu-west-1.amazonaws.com/backups/db");
        }
        this.url = url;
        bucket = parts.group(3);
        folder = (parts.group(4) + "/").substring(1);
        String host = parts.group(2);
        // The SDK would fall back to path style, and contact another host than the one that is checked below.
        if (access.virtualHosted()
                && (IP_ADDRESS.matcher(host).matches()
                        || !HOST_LABEL.matcher(bucket).matches())) {
            throw new IOException("virtual-hosted requests need a host name, and a bucket name of 3 to 63 characters"
                    + " from a-z, 0-9 and '-': use --addressing-style path for " + url);
        }
        requireAllowed(access.virtualHosted() ? bucket + "." + host : host, mayBeNear, connection);
        client = connection.client(URI.create(parts.group(1)), access);
    }

    private static void requireAllowed(String host, boolean mayBeNear, S3Connection connection) throws IOException {
        try {
            if (!Stream.of(connection.resolve(host)).allMatch(address -> isAllowed(address, mayBeNear))) {
                throw new IOException(host + " has a private or link-local address, which this zone does not allow:"
                        + " use a store with a public address");
            }
        } catch (UnknownHostException e) {
            throw new IOException("the host name " + host + " does not resolve: check the backup URL", e);
        }
    }

    static boolean isAllowed(InetAddress address, boolean mayBeNear) {
        boolean isUniqueLocal = address instanceof Inet6Address && (address.getAddress()[0] & 0xfe) == 0xfc;
        boolean isNear = address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || address.isSiteLocalAddress()
                || isUniqueLocal;
        return !address.isLinkLocalAddress() && (mayBeNear || !isNear);
    }

    @Override
    public Optional<byte[]> get(String name, int maxBytes) throws IOException {
        return exchange("read", name, () -> {
            try {
                return Optional.of(client.getObject(
                        request -> request.bucket(bucket).key(folder + name),
                        (response, body) -> read(response, body, maxBytes)));
            } catch (NoSuchKeyException _) {
                return Optional.empty();
            }
        });
    }

    /** Runs inside the SDK's retry loop, so that a response that breaks off is requested again. */
    private static byte[] read(GetObjectResponse response, InputStream body, int maxBytes) {
        try {
            byte[] content = body.readNBytes(maxBytes);
            Long length = response.contentLength();
            if (length != null && content.length < Math.min(length, maxBytes)) {
                throw RetryableException.create("the response ended early");
            }
            return content;
        } catch (IOException e) {
            throw RetryableException.create("the response ended early", e);
        }
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        exchange(
                "write",
                name,
                () -> client.putObject(
                        request -> request.bucket(bucket).key(folder + name), RequestBody.fromBytes(content)));
    }

    @Override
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

    @Override
    public NavigableSet<String> list(String prefix) throws IOException {
        NavigableSet<String> names = new TreeSet<>();
        String start = folder + prefix;
        String token = null;
        int emptyPages = 0;
        while (true) {
            ListObjectsV2Response page = page(prefix, token);
            int before = names.size();
            page.contents().stream()
                    .map(S3Object::key)
                    .filter(key -> key.startsWith(start))
                    .forEach(key -> names.add(key.substring(start.length())));
            if (names.size() > MAX_LISTED) {
                throw new IOException(url + " has more than " + MAX_LISTED
                        + " objects: give each volume its own folder, or keep fewer backups");
            }
            token = page.nextContinuationToken();
            boolean hasToken = token != null && !token.isEmpty();
            if (page.isTruncated() == null ? !hasToken : !page.isTruncated()) {
                return names;
            }
            emptyPages = names.size() == before ? emptyPages + 1 : 0;
            if (!hasToken || emptyPages > MAX_EMPTY_PAGES) {
                throw new IOException("the store at " + url
                        + " returns an incomplete listing: it must support ListObjectsV2 with continuation tokens");
            }
        }
    }

    private ListObjectsV2Response page(String prefix, @Nullable String token) throws IOException {
        return exchange(
                "list",
                prefix,
                () -> client.listObjectsV2(request ->
                        request.bucket(bucket).prefix(folder + prefix).continuationToken(token)));
    }

    private <T> T exchange(String verb, String name, Supplier<T> exchange) throws IOException {
        try {
            return exchange.get();
        } catch (AwsServiceException e) {
            throw new IOException(
                    "the store at " + url + " refused to " + verb + " " + name + " (" + S3Connection.codeOf(e) + "): "
                            + advice(verb, e),
                    e);
        } catch (SdkException e) {
            throw new IOException(
                    S3Connection.isUntrusted(e)
                            ? "the TLS certificate of " + url + " is not trusted, has expired, or is for another host:"
                                    + " for a private CA, pass its PEM file with --ca-bundle or AWS_CA_BUNDLE"
                            : "the store at " + url + " did not respond to a request to " + verb + " " + name + ": "
                                    + e.getMessage(),
                    e);
        }
    }

    private String advice(String verb, AwsServiceException response) {
        if (S3Connection.isThrottled(response)) {
            return "the store is throttling requests or is unavailable, and " + S3Connection.MAX_ATTEMPTS
                    + " attempts failed";
        }
        if (S3Connection.isTransient(response)) {
            return "the store reported an error in " + S3Connection.MAX_ATTEMPTS + " attempts; check its health";
        }
        return switch (S3Connection.codeOf(response)) {
            case "NoSuchBucket" -> "create the bucket '" + bucket + "', or correct its name";
            case "InvalidAccessKeyId" -> "check AWS_ACCESS_KEY_ID; a temporary key also needs AWS_SESSION_TOKEN";
            case "SignatureDoesNotMatch" -> "set the AWS_SECRET_ACCESS_KEY that belongs to the access key";
            case "ExpiredToken", "InvalidToken", "InvalidTokenId", "TokenRefreshRequired" ->
                "AWS_SESSION_TOKEN has expired or is not valid; run the command again with new credentials";
            case "AuthorizationHeaderMalformed", "PermanentRedirect" ->
                "set AWS_REGION to the bucket's region, and use the host of that region";
            case "SecondLevelDomainForbidden", "PathStyleDomainForbidden", "VirtualHostDomainRequired" ->
                "the store requires virtual-hosted requests; add --addressing-style virtual";
            case "InvalidObjectState" ->
                "the object is archived; restore it in the store, and exclude the folder from lifecycle rules";
            case "RequestTimeTooSkewed" -> "correct the clock of the zone or of the store";
            case "AccessDenied" -> "the access key needs permission to " + verb + " objects in this folder";
            default ->
                "check that the URL names an S3 bucket with free space, that the access key may " + verb
                        + " objects there, and whether the store needs --addressing-style virtual";
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
