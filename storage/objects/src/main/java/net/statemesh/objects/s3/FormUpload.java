// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.objects.auth.Authenticator;
import net.statemesh.objects.auth.Payload;
import net.statemesh.objects.auth.RequestHead;
import net.statemesh.objects.http.Exchange;
import net.statemesh.objects.protocol.Checksum;
import net.statemesh.objects.protocol.ChecksumAlgorithm;
import net.statemesh.objects.protocol.Percent;
import net.statemesh.objects.protocol.Preconditions;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Tags;
import net.statemesh.objects.protocol.XmlWriter;
import net.statemesh.objects.rules.Action;
import net.statemesh.objects.rules.FormPolicy;
import net.statemesh.objects.store.Description;
import net.statemesh.objects.store.Staged;
import net.statemesh.objects.store.Store;
import net.statemesh.objects.store.Version;
import net.statemesh.objects.store.Versions;

/** PostObject: an upload from a browser's form, which is signed in its fields or anonymous. */
final class FormUpload {
    private static final List<String> FIELDS = Stream.concat(
                    Descriptions.HEADERS.stream(), Stream.of("x-amz-checksum-algorithm"))
            .toList();

    private final Store store;
    private final Descriptions descriptions;
    private final Authenticator authenticator;
    private final InstantSource clock;

    FormUpload(Store store, Descriptions descriptions, Authenticator authenticator, InstantSource clock) {
        this.store = store;
        this.descriptions = descriptions;
        this.authenticator = authenticator;
        this.clock = clock;
    }

    void post(Call request) throws IOException {
        if (request.caller().key() != null) {
            throw S3Error.INVALID_ARGUMENT.with("A form is signed in its fields, and not in a header or the URL.");
        }
        FormReader form =
                new FormReader(request.response().body(), requireNonNullElse(request.header("content-type"), ""));
        Map<String, String> fields = form.readFields();
        String key = fields.getOrDefault("key", "").replace("${filename}", form.fileName());
        if (key.isEmpty()) {
            throw S3Error.INVALID_ARGUMENT.with("The form needs a field named key before the file.");
        }
        RequestHead.checkKeyLength(key);
        fields.put("key", key);
        fields.put("bucket", request.bucket().name());
        Call call = new Call(request.head(), authenticator.authenticateForm(fields), request.bucket());
        String policy = fields.get("policy");
        FormPolicy sizes = policy == null ? FormPolicy.UNRESTRICTED : FormPolicy.check(policy, fields, clock.millis());
        call.require(Action.PUT_OBJECT, key);
        store.buckets().countRequest(call.bucket());

        Description description = describe(call, key, fields);
        Payload payload = new Payload(form, Payload.UNKNOWN_LENGTH);
        payload.expectMd5(fields.get("content-md5"));
        payload.expect(Checksum.find(fields::get));
        payload.compute(
                fields.containsKey("x-amz-checksum-algorithm")
                        ? ChecksumAlgorithm.parse(fields.get("x-amz-checksum-algorithm"))
                        : null);
        String redirect =
                Percent.asHeader(fields.getOrDefault("success_action_redirect", fields.getOrDefault("redirect", "")));
        try (Staged staged = store.versions()
                .stage(payload, Payload.UNKNOWN_LENGTH, Math.min(sizes.maxBytes(), Versions.MAX_UPLOAD_BYTES))) {
            if (staged.size() < sizes.minBytes()) {
                throw S3Error.ENTITY_TOO_SMALL.with(
                        "The file has " + staged.size() + " bytes, but the policy requires " + sizes.minBytes() + ".");
            }
            Version version = store.versions()
                    .put(
                            call.bucket(),
                            key,
                            staged,
                            payload.etag(),
                            payload.checksum(),
                            description,
                            Preconditions.NONE);
            respond(call, version, redirect, fields.getOrDefault("success_action_status", ""));
        }
    }

    private Description describe(Call call, String key, Map<String, String> fields) {
        Map<String, String> headers = new TreeMap<>();
        fields.forEach((name, value) -> {
            if (name.startsWith("x-amz-")) {
                Route.requireKnown("field", name, FIELDS);
            }
            if (name.startsWith("x-amz-") || Descriptions.CONTENT_HEADERS.contains(name)) {
                headers.put(name, Percent.asHeader(value));
            }
        });
        if (fields.containsKey("acl")) {
            headers.put(Acls.HEADER, fields.get("acl"));
        }
        String tagging = fields.get("tagging");
        return descriptions.of(
                call,
                key,
                headers,
                tagging == null
                        ? Tags.parseHeader(headers.get("x-amz-tagging"))
                        : Tags.parseDocument(tagging.getBytes(UTF_8), Tags.MAX_PER_OBJECT));
    }

    private static void respond(Call call, Version version, String redirect, String status) throws IOException {
        String location = call.location(version.key());
        Exchange response = VersionHeaders.setChecksum(
                        VersionHeaders.setWritten(call, version),
                        version.attributes().checksum())
                .set("ETag", version.quotedEtag())
                .set("Location", location);
        if (redirect.startsWith("https://") || redirect.startsWith("http://")) {
            String result = "bucket=" + call.bucket().name() + "&key=" + Percent.encode(version.key()) + "&etag="
                    + Percent.encode(version.quotedEtag());
            response.set("Location", redirect + (redirect.contains("?") ? "&" : "?") + result)
                    .respond(303);
        } else if (status.equals("201")) {
            response.respond(
                    201,
                    Call.XML,
                    new XmlWriter("PostResponse")
                            .add("Location", location)
                            .add("Bucket", call.bucket().name())
                            .add("Key", version.key())
                            .add("ETag", version.quotedEtag())
                            .finish());
        } else {
            response.respond(status.equals("200") ? 200 : 204);
        }
    }
}
