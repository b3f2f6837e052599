// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.objects.protocol.Dates;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Tags;
import net.statemesh.objects.rules.Action;
import net.statemesh.objects.rules.Encryption;
import net.statemesh.objects.rules.Lock;
import net.statemesh.objects.store.Description;
import org.jspecify.annotations.Nullable;

/**
 * Reads the metadata, tags, ACL and lock of a new version from headers or form fields, and checks that the caller may
 * set them.
 */
final class Descriptions {
    static final String STORAGE_CLASS = "STANDARD";
    static final List<String> CONTENT_HEADERS = List.of(
            "cache-control", "content-disposition", "content-encoding", "content-language", "content-type", "expires");
    static final List<String> HEADERS = List.of(
            "x-amz-meta-*",
            Acls.HEADER,
            Encryption.HEADER,
            "x-amz-storage-class",
            "x-amz-tagging",
            "x-amz-object-lock-mode",
            "x-amz-object-lock-retain-until-date",
            "x-amz-object-lock-legal-hold");

    private static final String METADATA = "x-amz-meta-";
    private static final int MAX_METADATA_BYTES = 2048;
    private static final int MAX_HEADER_BYTES = 8192;
    private static final Pattern TOKEN = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");

    private final InstantSource clock;

    Descriptions(InstantSource clock) {
        this.clock = clock;
    }

    Description of(Call call) {
        return of(call, call.key(), call.head().headers(), Tags.parseHeader(call.header("x-amz-tagging")));
    }

    Description of(Call call, String key, Map<String, String> fields, Map<String, String> tags) {
        boolean isPublic = Acls.isPublic(fields.get(Acls.HEADER)) && Acls.admitPublicObject(call, key);
        Encryption.requireAlgorithm(Encryption.HEADER, fields.get(Encryption.HEADER));
        if (!fields.getOrDefault("x-amz-storage-class", STORAGE_CLASS).equals(STORAGE_CLASS)) {
            throw S3Error.NOT_IMPLEMENTED.with("The storage class " + fields.get("x-amz-storage-class")
                    + " is not implemented. Use " + STORAGE_CLASS + ".");
        }
        if (!tags.isEmpty()) {
            call.require(Action.PUT_OBJECT_TAGGING, key);
        }
        return new Description(headers(fields), tags, lock(call, key, fields), isPublic);
    }

    private static Map<String, String> headers(Map<String, String> fields) {
        Map<String, String> headers = new TreeMap<>();
        int metadataBytes = 0;
        int headerBytes = 0;
        for (Map.Entry<String, String> field : fields.entrySet()) {
            String name = field.getKey();
            if (name.startsWith(METADATA) || CONTENT_HEADERS.contains(name)) {
                if (!TOKEN.matcher(name).matches()) {
                    throw S3Error.INVALID_ARGUMENT.with(
                            "The metadata name '" + name + "' is not a valid HTTP header name.");
                }
                headers.put(name, field.getValue());
                headerBytes += name.length() + field.getValue().length();
                metadataBytes += name.startsWith(METADATA)
                        ? name.length() - METADATA.length() + field.getValue().length()
                        : 0;
            }
        }
        if (metadataBytes > MAX_METADATA_BYTES || headerBytes > MAX_HEADER_BYTES) {
            throw S3Error.METADATA_TOO_LARGE.with("An object can have " + MAX_METADATA_BYTES
                    + " bytes of user metadata, and " + MAX_HEADER_BYTES + " bytes of headers in all.");
        }
        headers.computeIfPresent("content-encoding", (name, value) -> withoutAwsChunked(value));
        return headers;
    }

    /** That encoding describes the upload, and not the object. */
    private static @Nullable String withoutAwsChunked(String encodings) {
        String rest = Arrays.stream(encodings.split(",", -1))
                .filter(each -> !each.strip().equalsIgnoreCase("aws-chunked"))
                .collect(Collectors.joining(","))
                .strip();
        return rest.isEmpty() ? null : rest;
    }

    private Lock lock(Call call, String key, Map<String, String> fields) {
        String mode = fields.get("x-amz-object-lock-mode");
        String until = fields.get("x-amz-object-lock-retain-until-date");
        String hold = fields.get("x-amz-object-lock-legal-hold");
        Lock lock = Lock.NONE;
        if (mode != null || until != null) {
            requireObjectLock(call);
            call.require(Action.PUT_OBJECT_RETENTION, key);
            if (until == null
                    || mode == null
                    || !List.of(Lock.GOVERNANCE, Lock.COMPLIANCE).contains(mode)) {
                throw S3Error.INVALID_ARGUMENT.with(
                        "A retention needs x-amz-object-lock-retain-until-date, and an x-amz-object-lock-mode of GOVERNANCE or COMPLIANCE.");
            }
            lock = lock.withRetention(
                    mode, Dates.parseIso("x-amz-object-lock-retain-until-date", until), clock.millis(), false);
        }
        if (hold != null) {
            requireObjectLock(call);
            call.require(Action.PUT_OBJECT_LEGAL_HOLD, key);
            if (!hold.equals("ON") && !hold.equals("OFF")) {
                throw S3Error.INVALID_ARGUMENT.with(
                        "x-amz-object-lock-legal-hold is '" + hold + "', but must be ON or OFF.");
            }
            lock = lock.withLegalHold(hold);
        }
        return lock;
    }

    static void requireObjectLock(Call call) {
        if (!call.bucket().hasObjectLock()) {
            throw S3Error.INVALID_REQUEST.with("Bucket is missing Object Lock Configuration.");
        }
    }
}
