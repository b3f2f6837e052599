// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.objects.protocol.ByteRange;
import net.statemesh.objects.protocol.Percent;
import net.statemesh.objects.protocol.Preconditions;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import net.statemesh.objects.rules.Action;
import net.statemesh.objects.store.Bucket;
import net.statemesh.objects.store.Buckets;
import net.statemesh.objects.store.Content;
import net.statemesh.objects.store.Version;
import net.statemesh.objects.store.Versions;
import org.jspecify.annotations.Nullable;

/** The source of CopyObject or UploadPartCopy. {@link #of} authorizes reading it, ignoring its ACL. */
record CopySource(Bucket bucket, String key, @Nullable String versionId) {
    static final List<String> HEADERS = List.of(
            "x-amz-copy-source",
            "x-amz-copy-source-if-match",
            "x-amz-copy-source-if-none-match",
            "x-amz-copy-source-if-modified-since",
            "x-amz-copy-source-if-unmodified-since");

    private static final Pattern FORM = Pattern.compile("/?([^?]+)(?:\\?versionId=(.+))?");

    /** Returns null if the request is not a copy. */
    static @Nullable CopySource of(Call call, Buckets buckets) {
        String header = call.header("x-amz-copy-source");
        if (header == null) {
            return null;
        }
        Matcher form = FORM.matcher(header);
        String[] path = form.matches() ? Percent.decode(form.group(1)).split("/", 2) : new String[0];
        if (path.length != 2 || path[1].isEmpty()) {
            throw S3Error.INVALID_ARGUMENT.with(
                    "x-amz-copy-source is '" + header + "', but must be BUCKET/KEY in percent-encoding.");
        }
        CopySource source = new CopySource(buckets.get(path[0]), path[1], form.group(2));
        source.require(call, Action.GET_OBJECT);
        return source;
    }

    void require(Call call, Action action) {
        if (!call.may(action, bucket, key, versionId)) {
            throw call.denied(action.onVersion(versionId), bucket);
        }
    }

    Content open(Call call, Versions versions) {
        try {
            return versions.open(bucket, key, versionId, 0, (version, part) -> choose(call, version));
        } catch (S3Exception e) {
            throw call.conceal(e, bucket, key);
        }
    }

    private ByteRange choose(Call call, Version version) {
        if (version.isMarker() && versionId != null) {
            throw S3Error.INVALID_REQUEST.with("The source of a copy cannot be a delete marker.");
        }
        Versions.requireObject(version, null);
        if (!Preconditions.of(call::header, "x-amz-copy-source-").checkRead(version.etag(), version.modifiedMillis())) {
            throw Preconditions.failed();
        }
        String header = call.header("x-amz-copy-source-range");
        ByteRange range =
                header == null ? new ByteRange(0, version.size()) : ByteRange.parseExact(header, version.size());
        if (range.length() > Versions.MAX_UPLOAD_BYTES) {
            throw S3Error.INVALID_REQUEST.with(
                    "One request can copy at most " + Versions.MAX_UPLOAD_BYTES + " bytes. Use a multipart copy.");
        }
        call.response()
                .set(
                        "x-amz-copy-source-version-id",
                        bucket.versioning() == Bucket.Versioning.UNVERSIONED ? null : version.id());
        return range;
    }
}
