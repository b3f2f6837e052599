// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.objects.auth.RequestHead;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Permission;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import net.statemesh.objects.protocol.Xml;
import net.statemesh.objects.protocol.XmlWriter;
import net.statemesh.objects.rules.Action;
import net.statemesh.objects.store.Buckets;
import net.statemesh.objects.store.Store;
import net.statemesh.objects.store.Version;
import net.statemesh.objects.store.Versions;

/** DeleteObject and DeleteObjects. Deleting what does not exist succeeds, unless an ETag is required. */
final class Deletes {
    private static final int MAX_KEYS = 1000;

    private final Buckets buckets;
    private final Versions versions;

    Deletes(Store store) {
        this.buckets = store.buckets();
        this.versions = store.versions();
    }

    void one(Call call) throws IOException {
        Versions.Deletion deletion = new Versions.Deletion(
                call.key(), call.versionId(), call.header("if-match"), call.bypassesGovernance(call.key()));
        Versions.Deleted deleted =
                versions.delete(call.bucket(), List.of(deletion)).getFirst();
        if (deleted.refusal() != null) {
            throw deleted.refusal();
        }
        Version version = deleted.version();
        if (version != null) {
            call.setVersionId(version).set("x-amz-delete-marker", version.isMarker() ? true : null);
        }
        call.response().respond(204);
    }

    /** Refuses a caller that can delete no key at all, before the server spends memory on its list. */
    static void requirePossible(Call call) {
        Declaration.Key key = call.caller().key();
        if ((key == null || !key.permits(call.bucket().name(), Permission.WRITE))
                && !call.bucket().rules().policy().mayAllow(Action.DELETE_OBJECT)
                && !call.bucket().rules().policy().mayAllow(Action.DELETE_OBJECT_VERSION)) {
            throw call.denied(Action.DELETE_OBJECT, call.bucket());
        }
    }

    void many(Call call) throws IOException {
        Xml request = Xml.parse(call.document(Call.MAX_LIST_BYTES), "Delete").only("Object", "Quiet");
        List<Xml> objects = request.all("Object");
        if (objects.isEmpty() || objects.size() > MAX_KEYS) {
            throw S3Error.MALFORMED_XML.with("The request must list 1 to " + MAX_KEYS + " objects.");
        }
        XmlWriter xml = new XmlWriter("DeleteResult");
        List<Versions.Deletion> allowed = new ArrayList<>();
        for (Xml object : objects) {
            String key = object.only("Key", "VersionId", "ETag").get("Key").text();
            String versionId = "".equals(object.textOf("VersionId")) ? null : object.textOf("VersionId");
            Versions.Deletion deletion =
                    new Versions.Deletion(key, versionId, object.textOf("ETag"), call.bypassesGovernance(key));
            if (key.isEmpty() || key.getBytes(UTF_8).length > RequestHead.MAX_KEY_BYTES) {
                addError(
                        xml,
                        deletion,
                        S3Error.INVALID_ARGUMENT.with("A key has 1 to " + RequestHead.MAX_KEY_BYTES + " bytes."));
            } else if (call.may(Action.DELETE_OBJECT, call.bucket(), key, versionId)) {
                allowed.add(deletion);
            } else {
                addError(xml, deletion, call.denied(Action.DELETE_OBJECT.onVersion(versionId), call.bucket()));
            }
        }
        if (!allowed.isEmpty()) {
            buckets.countRequest(call.bucket());
            addResults(
                    xml,
                    allowed,
                    versions.delete(call.bucket(), allowed),
                    "true".equalsIgnoreCase(request.textOf("Quiet")));
        }
        call.respond(xml);
    }

    private static void addResults(
            XmlWriter xml, List<Versions.Deletion> deletions, List<Versions.Deleted> results, boolean isQuiet) {
        for (int i = 0; i < deletions.size(); i++) {
            Versions.Deletion deletion = deletions.get(i);
            Versions.Deleted result = results.get(i);
            if (result.refusal() != null) {
                addError(xml, deletion, result.refusal());
            } else if (!isQuiet) {
                xml.open("Deleted").add("Key", deletion.key()).add("VersionId", deletion.versionId());
                if (result.version() != null && result.version().isMarker()) {
                    xml.add("DeleteMarker", true)
                            .add("DeleteMarkerVersionId", result.version().id());
                }
                xml.close();
            }
        }
    }

    private static void addError(XmlWriter xml, Versions.Deletion deletion, S3Exception refusal) {
        xml.open("Error")
                .add("Key", deletion.key())
                .add("VersionId", deletion.versionId())
                .add("Code", refusal.error().code())
                .add("Message", refusal.sentence())
                .close();
    }
}
