// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.objects.http.Exchange;
import net.statemesh.objects.protocol.ByteRange;
import net.statemesh.objects.protocol.Checksum;
import net.statemesh.objects.protocol.Dates;
import net.statemesh.objects.protocol.Percent;
import net.statemesh.objects.protocol.Preconditions;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import net.statemesh.objects.protocol.XmlWriter;
import net.statemesh.objects.rules.Action;
import net.statemesh.objects.store.Content;
import net.statemesh.objects.store.Part;
import net.statemesh.objects.store.Version;
import net.statemesh.objects.store.Versions;
import org.jspecify.annotations.Nullable;

/** GetObject, HeadObject and GetObjectAttributes. */
final class Reads {
    private static final ByteRange NOTHING = new ByteRange(0, 0);

    private final Versions versions;

    Reads(Versions versions) {
        this.versions = versions;
    }

    /** Decides what to send once the version is known. It runs inside the snapshot that also finds the content. */
    private static final class Download implements Versions.Selection {
        private final Call call;
        private final int partNumber;
        private int status = 200;
        private ByteRange range = NOTHING;
        private @Nullable Checksum checksum;

        Download(Call call) {
            this.call = call;
            String number = call.parameter("partNumber");
            partNumber = number == null ? 0 : Multipart.partNumber(number);
            if (number != null && call.header("range") != null) {
                throw S3Error.INVALID_REQUEST.with("A request can have a Range or a partNumber, but not both.");
            }
        }

        @Override
        public ByteRange choose(Version version, @Nullable Part part) {
            requireObject(call, version);
            requireRead(call, version);
            if (!Preconditions.of(call::header, "").checkRead(version.etag(), version.modifiedMillis())) {
                status = 304;
                return NOTHING;
            }
            if (partNumber > Math.max(1, version.attributes().parts())) {
                throw S3Error.INVALID_PART_NUMBER.with("The object has no part " + partNumber + ".");
            }
            ByteRange requested = partNumber == 0
                    ? requestedRange(version)
                    : part == null
                            ? new ByteRange(0, version.size())
                            : new ByteRange(part.start(), part.start() + part.size());
            status = requested == null || requested.length() == 0 ? 200 : 206;
            range = requested == null ? new ByteRange(0, version.size()) : requested;
            checksum = part != null
                    ? part.checksum()
                    : range.length() == version.size() ? version.attributes().checksum() : null;
            return call.head().method().equals("HEAD") ? NOTHING : range;
        }

        private @Nullable ByteRange requestedRange(Version version) {
            String ifRange = call.header("if-range");
            if (ifRange != null
                    && !ifRange.equals(version.quotedEtag())
                    && !ifRange.equals(Dates.http(version.modifiedMillis()))) {
                return null;
            }
            try {
                return ByteRange.parse(call.header("range"), version.size());
            } catch (S3Exception e) {
                call.response().set("Content-Range", "bytes */" + version.size());
                throw e;
            }
        }
    }

    /**
     * Authorizes a read before it begins. The read checks the ACL again, because the object can be replaced in between.
     */
    void authorize(Call call) {
        if (!mayRead(call)) {
            throw call.denied(Action.GET_OBJECT.onVersion(call.versionId()), call.bucket());
        }
    }

    boolean mayRead(Call call) {
        return call.mayRead(() -> versions.current(call.bucket(), call.key())
                .filter(version -> version.attributes().publicRead())
                .isPresent());
    }

    private static void requireRead(Call call, Version version) {
        if (!call.mayRead(version.attributes()::publicRead)) {
            throw call.denied(Action.GET_OBJECT.onVersion(call.versionId()), call.bucket());
        }
    }

    void get(Call call) throws IOException {
        get(call, 200);
    }

    /** The status replaces 200, but not 206 or 304. */
    void get(Call call, int status) throws IOException {
        Map<String, String> overrides = overrides(call);
        Download download = new Download(call);
        try (Content content =
                versions.open(call.bucket(), call.key(), call.versionId(), download.partNumber, download)) {
            Version version = content.version();
            Exchange response = call.setVersionId(version)
                    .set("ETag", version.quotedEtag())
                    .set("Last-Modified", Dates.http(version.modifiedMillis()));
            if (download.status == 304) {
                List.of("cache-control", "expires")
                        .forEach(name -> response.set(
                                name, version.attributes().headers().get(name)));
                response.respond(304);
                return;
            }
            VersionHeaders.setDescription(call, version);
            overrides.forEach(response::set);
            if (download.status == 206) {
                response.set(
                        "Content-Range",
                        "bytes " + download.range.start() + "-" + (download.range.end() - 1) + "/" + version.size());
            }
            if (download.partNumber > 0 && version.attributes().parts() > 0) {
                response.set("x-amz-mp-parts-count", version.attributes().parts());
            }
            if ("ENABLED".equalsIgnoreCase(call.header("x-amz-checksum-mode")) && download.checksum != null) {
                Checksum whole = requireNonNullElse(version.attributes().checksum(), download.checksum);
                VersionHeaders.setChecksum(response, download.checksum).set("x-amz-checksum-type", whole.type());
            }
            response.respond(
                    download.status == 200 ? status : download.status, download.range.length(), content.beginning());
            content.sendRest(response::write, response::transfer);
        } catch (S3Exception e) {
            throw call.conceal(e, call.bucket(), call.key());
        }
    }

    /** Anonymous requests cannot override headers, because a link could then serve any public object as HTML. */
    private static Map<String, String> overrides(Call call) {
        if (call.head().query().isEmpty()) {
            return Map.of();
        }
        Map<String, String> overrides = new HashMap<>();
        for (String name : Descriptions.CONTENT_HEADERS) {
            String value = call.parameter("response-" + name);
            if (value != null) {
                overrides.put(name, Percent.asHeader(value));
            }
        }
        if (!overrides.isEmpty() && call.caller().key() == null) {
            throw S3Error.INVALID_REQUEST.with("Only a signed request can override response headers.");
        }
        return Collections.unmodifiableMap(overrides);
    }

    /** Returns the addressed version, which is not a delete marker. */
    static Version object(Versions versions, Call call) {
        try {
            return requireObject(call, versions.get(call.bucket(), call.key(), call.versionId()));
        } catch (S3Exception e) {
            throw call.conceal(e, call.bucket(), call.key());
        }
    }

    private static Version requireObject(Call call, Version version) {
        if (version.isMarker() && call.mayList(call.bucket(), call.key())) {
            call.setVersionId(version).set("x-amz-delete-marker", true);
        }
        return Versions.requireObject(version, call.versionId());
    }

    void attributes(Call call) throws IOException {
        List<String> wanted = Arrays.stream(requireNonNullElse(call.header("x-amz-object-attributes"), "")
                        .split(",", -1))
                .map(String::strip)
                .toList();
        if (!List.of("ETag", "Checksum", "ObjectParts", "StorageClass", "ObjectSize")
                .containsAll(wanted)) {
            throw S3Error.INVALID_ARGUMENT.with(
                    "x-amz-object-attributes must list some of ETag, Checksum, ObjectParts, StorageClass and ObjectSize.");
        }
        Version version = object(versions, call);
        requireRead(call, version);
        XmlWriter xml = new XmlWriter("GetObjectAttributesResponse")
                .add("ETag", wanted.contains("ETag") ? version.etag() : null)
                .add("StorageClass", wanted.contains("StorageClass") ? Descriptions.STORAGE_CLASS : null)
                .add("ObjectSize", wanted.contains("ObjectSize") ? version.size() : null);
        Checksum checksum = version.attributes().checksum();
        if (wanted.contains("Checksum") && checksum != null) {
            xml.open("Checksum")
                    .add(checksum.algorithm().element(), checksum.base64())
                    .add("ChecksumType", checksum.type())
                    .close();
        }
        if (wanted.contains("ObjectParts") && version.attributes().parts() > 0) {
            int limit = Call.pageSize("x-amz-max-parts", call.header("x-amz-max-parts"));
            int marker = Multipart.partMarker(call.header("x-amz-part-number-marker"));
            List<Part> parts = versions.parts(version, marker, limit + 1);
            Multipart.addPage(
                    xml.open("ObjectParts")
                            .add("PartsCount", version.attributes().parts()),
                    parts,
                    marker,
                    limit,
                    false);
        }
        call.setVersionId(version).set("Last-Modified", Dates.http(version.modifiedMillis()));
        call.respond(xml);
    }
}
