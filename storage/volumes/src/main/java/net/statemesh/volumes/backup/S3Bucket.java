// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import net.statemesh.api.volume.BackupAccess;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A folder of a bucket at any S3. */
public final class S3Bucket implements Bucket {

    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int MAX_LISTED = 2 * Repository.MAX_EXTENTS;

    @FunctionalInterface
    private interface Exchange<T> {
        T run() throws IOException;
    }

    private final String url;
    private final String bucket;
    private final String folder;
    private final S3Client client;

    /** @param mayBeNear whether customers may name addresses of private networks and of this machine, and plain HTTP */
    public S3Bucket(String url, BackupAccess access, boolean mayBeNear) throws IOException {
        Matcher parts = BackupAccess.URL.matcher(url);
        if (!parts.matches() || (!mayBeNear && !url.startsWith("https:"))) {
            throw new IOException(
                    "the bucket is '" + url
                            + "': accepted is https://HOST/BUCKET/FOLDER, for example https://s3.eu-west-1.amazonaws.com/backups/db");
        }
        if (!Stream.of(InetAddress.getAllByName(parts.group(2))).allMatch(address -> isAllowed(address, mayBeNear))) {
            throw new IOException(
                    parts.group(2) + " lies in the zone's own surroundings: name a bucket with a public address");
        }
        this.url = url;
        bucket = parts.group(3);
        folder = (parts.group(4) + "/").substring(1);
        client = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .endpointOverride(URI.create(parts.group(1)))
                .forcePathStyle(true)
                .region(Region.of(access.region()))
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(access.accessKey(), access.secretKey())))
                // many stores know neither, and objects carry a tag of their own
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
                .overrideConfiguration(limits -> limits.apiCallTimeout(PATIENCE))
                .build();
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
        return exchange("read", () -> {
            try (InputStream in =
                    client.getObject(request -> request.bucket(bucket).key(folder + name))) {
                return Optional.of(in.readNBytes(maxBytes));
            } catch (NoSuchKeyException _) {
                return Optional.empty();
            }
        });
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        exchange(
                "write",
                () -> client.putObject(
                        request -> request.bucket(bucket).key(folder + name), RequestBody.fromBytes(content)));
    }

    @Override
    public void delete(String name) throws IOException {
        exchange(
                "delete",
                () -> client.deleteObject(request -> request.bucket(bucket).key(folder + name)));
    }

    @Override
    public NavigableSet<String> list(String prefix) throws IOException {
        List<String> names =
                exchange(
                        "list",
                        () -> client
                                .listObjectsV2Paginator(
                                        request -> request.bucket(bucket).prefix(folder + prefix))
                                .contents()
                                .stream()
                                .limit(MAX_LISTED + 1)
                                .map(object -> object.key().substring(folder.length() + prefix.length()))
                                .toList());
        if (names.size() > MAX_LISTED) {
            throw new IOException(url + " has more than " + MAX_LISTED
                    + " objects: give each volume a folder of its own, or keep fewer backups");
        }
        return new TreeSet<>(names);
    }

    private <T> T exchange(String verb, Exchange<T> exchange) throws IOException {
        try {
            return exchange.run();
        } catch (S3Exception e) {
            String code = Objects.requireNonNullElse(e.awsErrorDetails().errorCode(), "HTTP " + e.statusCode());
            throw new IOException(
                    "the bucket at " + url + " refuses to " + verb + " (" + code + "): " + advice(code), e);
        } catch (SdkException e) {
            throw new IOException("the bucket at " + url + " does not answer: " + e.getMessage(), e);
        }
    }

    private String advice(String code) {
        return switch (code) {
            case "NoSuchBucket" -> "create the bucket '" + bucket + "', or correct its name";
            case "InvalidAccessKeyId" -> "give another AWS_ACCESS_KEY_ID";
            case "SignatureDoesNotMatch" -> "give the AWS_SECRET_ACCESS_KEY that belongs to the key";
            case "AuthorizationHeaderMalformed", "PermanentRedirect" ->
                "give the bucket's AWS_REGION, and the host of that region";
            case "RequestTimeTooSkewed" -> "the zone's clock or the store's is wrong";
            default -> "see that this is an S3 with room, and that the key may list, read, write and delete there";
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
