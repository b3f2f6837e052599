// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
import java.util.List;
import net.statemesh.objects.protocol.Dates;
import net.statemesh.objects.protocol.Percent;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.XmlWriter;
import net.statemesh.objects.store.Listings;
import net.statemesh.objects.store.Upload;
import net.statemesh.objects.store.Version;
import org.jspecify.annotations.Nullable;

/** ListObjects in both versions, ListObjectVersions and ListMultipartUploads. */
final class ListOperations {
    private final Listings listings;

    ListOperations(Listings listings) {
        this.listings = listings;
    }

    void objectsV1(Call call) throws IOException {
        Listings.Query query = query(call, call.text("marker"), "max-keys");
        Listings.Page<Version> page = listings.objects(call.bucket(), query);
        XmlWriter xml = begin(call, "ListBucketResult", query, page)
                .add("Marker", encode(call, query.marker()))
                .add("NextMarker", encode(call, page.nextMarker()));
        page.entries()
                .forEach(version -> Owner.add(describe(call, xml.open("Contents"), version), "Owner")
                        .close());
        finish(call, xml, page);
    }

    void objectsV2(Call call) throws IOException {
        if (!call.text("list-type").equals("2")) {
            throw S3Error.INVALID_ARGUMENT.with("list-type is '" + call.text("list-type") + "', but must be 2.");
        }
        String token = call.text("continuation-token");
        Listings.Query query = query(call, token.isEmpty() ? call.text("start-after") : markerOf(token), "max-keys");
        Listings.Page<Version> page = listings.objects(call.bucket(), query);
        String next = page.nextMarker();
        XmlWriter xml = begin(call, "ListBucketResult", query, page)
                .add("KeyCount", page.entries().size() + page.prefixes().size())
                .add("ContinuationToken", call.parameter("continuation-token"))
                .add(
                        "NextContinuationToken",
                        next == null
                                ? null
                                : Base64.getUrlEncoder().withoutPadding().encodeToString(next.getBytes(UTF_8)))
                .add("StartAfter", encode(call, call.parameter("start-after")));
        for (Version version : page.entries()) {
            describe(call, xml.open("Contents"), version);
            if (call.text("fetch-owner").equalsIgnoreCase("true")) {
                Owner.add(xml, "Owner");
            }
            xml.close();
        }
        finish(call, xml, page);
    }

    void versions(Call call) throws IOException {
        Listings.Query query = query(call, call.text("key-marker"), "max-keys");
        String versionMarker = call.text("version-id-marker");
        if (query.marker().isEmpty() && !versionMarker.isEmpty()) {
            throw S3Error.INVALID_ARGUMENT.with("version-id-marker needs a key-marker.");
        }
        Listings.Page<Version> page = listings.versions(call.bucket(), query, versionMarker);
        XmlWriter xml = begin(call, "ListVersionsResult", query, page)
                .add("KeyMarker", encode(call, query.marker()))
                .add("VersionIdMarker", versionMarker)
                .add("NextKeyMarker", encode(call, page.nextMarker()))
                .add(
                        "NextVersionIdMarker",
                        page.nextEntry() == null ? null : page.nextEntry().id());
        for (Version version : page.entries()) {
            describe(call, xml.open(version.isMarker() ? "DeleteMarker" : "Version"), version)
                    .add("VersionId", version.id())
                    .add("IsLatest", version.isLatest());
            Owner.add(xml, "Owner").close();
        }
        finish(call, xml, page);
    }

    void uploads(Call call) throws IOException {
        Listings.Query query = query(call, call.text("key-marker"), "max-uploads");
        Listings.Page<Upload> page = listings.uploads(call.bucket(), query, call.text("upload-id-marker"));
        XmlWriter xml = echo(
                        call,
                        new XmlWriter("ListMultipartUploadsResult")
                                .add("Bucket", call.bucket().name())
                                .add("MaxUploads", query.limit()),
                        query,
                        page)
                .add("KeyMarker", encode(call, query.marker()))
                .add("UploadIdMarker", call.text("upload-id-marker"))
                .add("NextKeyMarker", encode(call, page.nextMarker()))
                .add(
                        "NextUploadIdMarker",
                        page.nextEntry() == null ? null : page.nextEntry().id());
        for (Upload upload : page.entries()) {
            Multipart.describe(xml.open("Upload").add("Key", encode(call, upload.key())), upload)
                    .add("Initiated", Dates.iso(upload.initiatedMillis()))
                    .close();
        }
        finish(call, xml, page);
    }

    private static Listings.Query query(Call call, String marker, String limitName) {
        if (!List.of("", "url").contains(call.text("encoding-type"))) {
            throw S3Error.INVALID_ARGUMENT.with(
                    "encoding-type is '" + call.text("encoding-type") + "', but must be url.");
        }
        return new Listings.Query(
                call.text("prefix"),
                call.text("delimiter"),
                marker,
                Call.pageSize(limitName, call.parameter(limitName)));
    }

    private static String markerOf(String token) {
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(Base64.getUrlDecoder().decode(token)))
                    .toString();
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw S3Error.INVALID_ARGUMENT.with("The continuation token is not one that this server returned.");
        }
    }

    private static XmlWriter begin(Call call, String root, Listings.Query query, Listings.Page<Version> page) {
        return echo(
                call, new XmlWriter(root).add("Name", call.bucket().name()).add("MaxKeys", query.limit()), query, page);
    }

    private static XmlWriter echo(Call call, XmlWriter xml, Listings.Query query, Listings.Page<?> page) {
        return xml.add("Prefix", encode(call, query.prefix()))
                .add("Delimiter", query.delimiter().isEmpty() ? null : encode(call, query.delimiter()))
                .add("EncodingType", call.text("encoding-type").isEmpty() ? null : "url")
                .add("IsTruncated", page.nextMarker() != null);
    }

    private static XmlWriter describe(Call call, XmlWriter xml, Version version) {
        xml.add("Key", encode(call, version.key())).add("LastModified", Dates.iso(version.modifiedMillis()));
        return version.isMarker()
                ? xml
                : xml.add("ETag", version.quotedEtag())
                        .add("Size", version.size())
                        .add("StorageClass", Descriptions.STORAGE_CLASS);
    }

    private static void finish(Call call, XmlWriter xml, Listings.Page<?> page) throws IOException {
        page.prefixes()
                .forEach(prefix -> xml.open("CommonPrefixes")
                        .add("Prefix", encode(call, prefix))
                        .close());
        call.respond(xml);
    }

    private static @Nullable String encode(Call call, @Nullable String key) {
        return key == null || call.text("encoding-type").isEmpty() ? key : Percent.encodePath(key);
    }
}
