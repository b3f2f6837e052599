// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Permission;
import net.statemesh.objects.protocol.Dates;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Tags;
import net.statemesh.objects.protocol.Xml;
import net.statemesh.objects.protocol.XmlWriter;
import net.statemesh.objects.rules.Action;
import net.statemesh.objects.rules.Lock;
import net.statemesh.objects.store.Version;
import net.statemesh.objects.store.Versions;

/** The operations on a version's ACL, tags, retention and legal hold. */
final class ObjectSettings {
    private static final int MAX_DOCUMENT_BYTES = 32 << 10;

    private final Versions versions;
    private final InstantSource clock;

    ObjectSettings(Versions versions, InstantSource clock) {
        this.versions = versions;
        this.clock = clock;
    }

    void acl(Call call) throws IOException {
        Version version = Reads.object(versions, call);
        call.setVersionId(version);
        call.respond(Acls.document(call.bucket().letsAnyoneRead()
                || (version.attributes().publicRead()
                        && call.bucket().rules().access().obeysAcls())));
    }

    void putAcl(Call call) throws IOException {
        boolean isPublic = Acls.asksForPublic(call);
        if (!isPublic && call.bucket().letsAnyoneRead()) {
            throw S3Error.INVALID_BUCKET_STATE.with(
                    "The ACL is private, but anyone can read every object of this bucket. Run `statemesh buckets update "
                            + call.bucket().name() + " --no-public-read` first.");
        }
        boolean isStored = isPublic && Acls.admitPublicObject(call, call.key());
        if (isStored) {
            // Otherwise a key could read an object that a policy hides from it, by publishing the object.
            call.require(Action.GET_OBJECT, call.key());
        }
        call.setVersionId(versions.setPublicRead(call.bucket(), call.key(), call.versionId(), isStored))
                .respond(200);
    }

    void tags(Call call) throws IOException {
        Version version = Reads.object(versions, call);
        call.setVersionId(version);
        call.respond(Tags.document(version.attributes().tags()));
    }

    void putTags(Call call) throws IOException {
        Map<String, String> tags = Tags.parseDocument(call.document(MAX_DOCUMENT_BYTES), Tags.MAX_PER_OBJECT);
        call.setVersionId(versions.setTags(call.bucket(), call.key(), call.versionId(), tags))
                .respond(200);
    }

    void deleteTags(Call call) throws IOException {
        call.setVersionId(versions.setTags(call.bucket(), call.key(), call.versionId(), Map.of()))
                .respond(204);
    }

    void retention(Call call) throws IOException {
        Descriptions.requireObjectLock(call);
        Lock lock = Reads.object(versions, call).lock();
        if (lock.mode().isEmpty()) {
            throw S3Error.NO_SUCH_OBJECT_LOCK_CONFIGURATION.with("The version has no retention.");
        }
        call.respond(new XmlWriter("Retention")
                .add("Mode", lock.mode())
                .add("RetainUntilDate", Dates.iso(lock.untilMillis())));
    }

    /** An empty document removes the retention, if {@link Lock#withRetention} allows that. */
    void putRetention(Call call) throws IOException {
        Descriptions.requireObjectLock(call);
        Xml document = Xml.parse(call.document(MAX_DOCUMENT_BYTES), "Retention").only("Mode", "RetainUntilDate");
        String mode = document.children().isEmpty() ? "" : document.get("Mode").oneOf(Lock.GOVERNANCE, Lock.COMPLIANCE);
        long until = mode.isEmpty()
                ? 0
                : Dates.parseIso(
                        "RetainUntilDate",
                        document.get("RetainUntilDate").text().strip());
        boolean bypasses = call.bypassesGovernance(call.key());
        call.setVersionId(versions.changeLock(
                        call.bucket(),
                        call.key(),
                        call.versionId(),
                        lock -> lock.withRetention(mode, until, clock.millis(), bypasses)))
                .respond(200);
    }

    void legalHold(Call call) throws IOException {
        Descriptions.requireObjectLock(call);
        String status = Reads.object(versions, call).lock().legalHold();
        if (status.isEmpty()) {
            throw S3Error.NO_SUCH_OBJECT_LOCK_CONFIGURATION.with("The version has never had a legal hold.");
        }
        call.respond(new XmlWriter("LegalHold").add("Status", status));
    }

    /** A hold that every writer could release would protect nothing from a stolen key. */
    void putLegalHold(Call call) throws IOException {
        Descriptions.requireObjectLock(call);
        String status = Xml.parse(call.document(MAX_DOCUMENT_BYTES), "LegalHold")
                .only("Status")
                .get("Status")
                .oneOf("ON", "OFF");
        Declaration.Key key = call.caller().key();
        if (status.equals("OFF") && (key == null || !key.permits(call.bucket().name(), Permission.ADMIN))) {
            throw S3Error.ACCESS_DENIED.with("Only an access key with the admin permission can release a legal hold.");
        }
        call.setVersionId(versions.changeLock(
                        call.bucket(), call.key(), call.versionId(), lock -> lock.withLegalHold(status)))
                .respond(200);
    }
}
