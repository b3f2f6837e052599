// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.declaration;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonMappingException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.objects.protocol.Json;
import org.jspecify.annotations.Nullable;

/**
 * The buckets and access keys of a server. The constructors throw {@link IllegalArgumentException} for invalid values.
 *
 * @param generation The server ignores a declaration whose generation is lower than that of the one in force.
 * @param region The region that the server reports. It accepts signatures for every region.
 * @param domains A request to the host {@code BUCKET.DOMAIN} is virtual-hosted style, and any other is path style.
 * @param deleted The UIDs of buckets to erase. A bucket that is merely missing from {@code buckets} keeps its data.
 */
public record Declaration(
        long generation,
        String region,
        List<String> domains,
        List<Bucket> buckets,
        List<Key> keys,
        List<String> deleted) {
    public static final String DEFAULT_REGION = "us-east-1";
    public static final int MAX_BUCKETS = 1000;
    public static final int MAX_SIZE_BYTES = 1 << 20;

    private static final Pattern BUCKET_NAME =
            Pattern.compile("(?!\\d+\\.\\d+\\.\\d+\\.\\d+$)(?!.*(\\.\\.|\\.-|-\\.))[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");

    public static final Declaration EMPTY =
            new Declaration(0, DEFAULT_REGION, List.of(), List.of(), List.of(), List.of());

    public Declaration {
        region = requireNonNullElse(region, DEFAULT_REGION);
        domains = listed(domains).stream()
                .map(domain -> domain.toLowerCase(Locale.ROOT))
                .toList();
        buckets = listed(buckets);
        keys = listed(keys);
        deleted = listed(deleted);
        require(generation >= 0, "generation must not be negative.");
        require(region.matches("[\\w-]{1,64}"), "region must have 1 to 64 letters, digits or dashes.");
        require(buckets.size() <= MAX_BUCKETS, "buckets must have at most " + MAX_BUCKETS + " entries.");
        requireDistinct("bucket name", buckets.stream().map(Bucket::name));
        requireDistinct(
                "bucket UID",
                Stream.concat(
                        buckets.stream().map(Bucket::uid), deleted.stream().distinct()));
        requireDistinct("access key ID", keys.stream().map(Key::accessKeyId));
    }

    /**
     * A bucket. Its data belongs to the UID, so the same name with a new UID is a new, empty bucket.
     *
     * @param quotaBytes The limit for all versions and uploaded parts, or 0 for none.
     * @param quotaObjects The limit for versions other than delete markers, or 0 for none.
     * @param versioning True enables versioning, and false leaves the setting to the S3 API.
     * @param objectLock True enables object lock and versioning permanently.
     * @param publicRead True lets anyone read current versions, unless the policy or public access block forbids
     *     it.
     */
    public record Bucket(
            String name,
            String uid,
            long quotaBytes,
            long quotaObjects,
            boolean versioning,
            boolean objectLock,
            boolean publicRead) {
        public Bucket {
            require(
                    name != null && isBucketName(name),
                    "The bucket name '" + name + "' must have 3 to 63 lowercase letters, digits, dots or dashes.");
            require(
                    uid != null && uid.matches("[\\w.-]{1,128}"),
                    "The bucket " + name + " needs a uid of 1 to 128 letters, digits, dots or dashes.");
            require(
                    quotaBytes >= 0 && quotaObjects >= 0,
                    "The quotas of the bucket " + name + " must not be negative.");
        }

        /** A bucket without limits, whose UID is its name. */
        public static Bucket named(String name) {
            return new Bucket(name, name, 0, 0, false, false, false);
        }
    }

    /**
     * An access key.
     *
     * @param buckets The permission for each bucket name. The name {@code *} stands for all buckets that are not
     *     listed.
     * @param createBuckets Whether the key may create and delete undeclared buckets through the S3 API.
     */
    public record Key(
            String accessKeyId, String secretAccessKey, Map<String, Permission> buckets, boolean createBuckets) {
        public Key {
            require(
                    accessKeyId != null && accessKeyId.matches("[\\w.-]{3,128}"),
                    "accessKeyId must have 3 to 128 letters, digits, dots or dashes.");
            require(
                    secretAccessKey != null && secretAccessKey.matches("[!-~]{8,128}"),
                    "The key " + accessKeyId + " needs a secretAccessKey of 8 to 128 printable ASCII characters.");
            buckets = Map.copyOf(requireNonNullElse(buckets, Map.of()));
        }

        public boolean permits(String bucket, Permission needed) {
            Permission granted = buckets.containsKey(bucket) ? buckets.get(bucket) : buckets.get("*");
            return granted != null && granted.includes(needed);
        }

        @Override
        public String toString() {
            return accessKeyId;
        }
    }

    /** Parses JSON. The message of a failure can quote names and IDs, but never a secret key. */
    public static Declaration parse(byte[] json) {
        require(json.length <= MAX_SIZE_BYTES, "The declaration must have at most " + MAX_SIZE_BYTES + " bytes.");
        try {
            Declaration parsed = Json.MAPPER.readValue(json, Declaration.class);
            require(parsed != null, "The declaration must be a JSON object.");
            return parsed;
        } catch (JsonMappingException e) {
            if (e.getCause() instanceof IllegalArgumentException invalid) {
                throw invalid;
            }
            String path = e.getPath().stream()
                    .map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
                    .collect(Collectors.joining());
            throw new IllegalArgumentException(
                    "The declaration has an unknown field or an invalid value at $" + path + ".");
        } catch (IOException e) {
            throw new IllegalArgumentException("The declaration is not valid JSON.");
        }
    }

    public byte[] toJson() {
        return Json.write(this);
    }

    public static boolean isBucketName(String name) {
        return BUCKET_NAME.matcher(name).matches();
    }

    private static <T> List<T> listed(@Nullable List<T> list) {
        return list == null ? List.of() : List.copyOf(list);
    }

    private static void requireDistinct(String what, Stream<String> values) {
        Set<String> seen = new HashSet<>();
        values.forEach(value -> require(seen.add(value), "The " + what + " '" + value + "' occurs more than once."));
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
