// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.util.UUID;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Tags;
import net.statemesh.objects.protocol.Xml;
import net.statemesh.objects.protocol.XmlWriter;
import net.statemesh.objects.rules.BucketRules;
import net.statemesh.objects.rules.Cors;
import net.statemesh.objects.rules.DefaultRetention;
import net.statemesh.objects.rules.Encryption;
import net.statemesh.objects.rules.Lifecycle;
import net.statemesh.objects.rules.Policy;
import net.statemesh.objects.rules.PublicAccess;
import net.statemesh.objects.rules.Website;
import net.statemesh.objects.store.Bucket;
import net.statemesh.objects.store.Buckets;

/** The operations on a bucket's own configuration. */
final class BucketSettings {
    private final Buckets buckets;

    BucketSettings(Buckets buckets) {
        this.buckets = buckets;
    }

    void head(Call call) throws IOException {
        call.response()
                .set("x-amz-bucket-region", buckets.declaration().region())
                .respond(200);
    }

    void location(Call call) throws IOException {
        String region = buckets.declaration().region();
        call.respond(new XmlWriter("LocationConstraint").text(region.equals(Declaration.DEFAULT_REGION) ? "" : region));
    }

    void delete(Call call) throws IOException {
        Declaration.Key key = call.caller().key();
        if (call.bucket().isDeclared() || key == null || !key.createBuckets()) {
            throw S3Error.ACCESS_DENIED.with(
                    "This bucket cannot be deleted through the S3 API. Use `statemesh buckets delete`.");
        }
        buckets.deleteIfEmpty(call.bucket());
        call.response().respond(204);
    }

    void versioning(Call call) throws IOException {
        call.respond(new XmlWriter("VersioningConfiguration")
                .add(
                        "Status",
                        switch (call.bucket().versioning()) {
                            case UNVERSIONED -> null;
                            case ENABLED -> "Enabled";
                            case SUSPENDED -> "Suspended";
                        }));
    }

    void putVersioning(Call call) throws IOException {
        Xml document = Xml.parse(call.document(Call.MAX_SETTING_BYTES), "VersioningConfiguration")
                .only("Status", "MfaDelete");
        if (!requireNonNullElse(document.textOf("MfaDelete"), "Disabled").equals("Disabled")) {
            throw S3Error.NOT_IMPLEMENTED.with("MFA delete is not implemented.");
        }
        boolean enables = document.get("Status").oneOf("Enabled", "Suspended").equals("Enabled");
        if (!enables
                && buckets.declaration().buckets().stream()
                        .anyMatch(
                                declared -> declared.name().equals(call.bucket().name()) && declared.versioning())) {
            throw S3Error.INVALID_BUCKET_STATE.with(
                    "The Bucket resource enables versioning. Change the resource first.");
        }
        buckets.setVersioning(call.bucket(), enables ? Bucket.Versioning.ENABLED : Bucket.Versioning.SUSPENDED);
        call.response().respond(200);
    }

    void objectLock(Call call) throws IOException {
        if (!call.bucket().hasObjectLock()) {
            throw S3Error.OBJECT_LOCK_CONFIGURATION_NOT_FOUND.with("The bucket does not have object lock.");
        }
        call.response()
                .respond(
                        200,
                        Call.XML,
                        buckets.document(call.bucket(), BucketRules.Kind.OBJECT_LOCK)
                                .orElseGet(() -> new XmlWriter(DefaultRetention.ROOT)
                                        .add("ObjectLockEnabled", "Enabled")
                                        .finish()));
    }

    void acl(Call call) throws IOException {
        call.respond(Acls.document(call.bucket().rules().access().letsAnyoneList()));
    }

    void putAcl(Call call) throws IOException {
        byte[] document = Acls.asksForPublic(call) ? Acls.document(true).finish() : null;
        buckets.setDocument(call.bucket(), BucketRules.Kind.PUBLIC_ACL, document);
        call.response().respond(200);
    }

    /** The declaration's {@code publicRead} counts as a public policy. */
    void policyStatus(Call call) throws IOException {
        Bucket bucket = call.bucket();
        if (!bucket.isPublic()
                && buckets.document(bucket, BucketRules.Kind.POLICY).isEmpty()) {
            throw S3Error.NO_SUCH_BUCKET_POLICY.with("The bucket does not have a policy.");
        }
        call.respond(new XmlWriter("PolicyStatus")
                .add("IsPublic", bucket.isPublic() || bucket.rules().policy().isPublic()));
    }

    void encryption(Call call) throws IOException {
        call.response()
                .respond(
                        200,
                        Call.XML,
                        buckets.document(call.bucket(), BucketRules.Kind.ENCRYPTION)
                                .orElseGet(Encryption::defaultDocument));
    }

    Route.Operation get(BucketRules.Kind kind, S3Error ifMissing) {
        return call -> call.response()
                .respond(
                        200,
                        kind == BucketRules.Kind.POLICY ? "application/json" : Call.XML,
                        buckets.document(call.bucket(), kind)
                                .orElseThrow(() -> ifMissing.with("The bucket does not have this configuration.")));
    }

    Route.Operation put(BucketRules.Kind kind) {
        return call -> {
            byte[] body = call.document(Call.MAX_SETTING_BYTES);
            buckets.setDocument(
                    call.bucket(),
                    kind,
                    switch (kind) {
                        case POLICY -> Policy.inUtf8(body);
                        case CORS -> normalize(body, Cors.ROOT);
                        case LIFECYCLE ->
                            write(Lifecycle.withIds(
                                    Xml.parse(body, Lifecycle.ROOT),
                                    () -> UUID.randomUUID().toString()));
                        case PUBLIC_ACCESS_BLOCK -> normalize(body, PublicAccess.BLOCK_ROOT);
                        case OWNERSHIP -> normalize(body, PublicAccess.OWNERSHIP_ROOT);
                        case ENCRYPTION -> normalize(body, Encryption.ROOT);
                        case WEBSITE -> normalize(body, Website.ROOT);
                        case PUBLIC_ACL -> throw new IllegalArgumentException("An ACL is stored by putAcl.");
                        case OBJECT_LOCK -> normalize(body, DefaultRetention.ROOT);
                        case TAGGING ->
                            Tags.document(Tags.parseDocument(body, Tags.MAX_PER_BUCKET))
                                    .finish();
                    });
            call.response().respond(kind == BucketRules.Kind.POLICY || kind == BucketRules.Kind.TAGGING ? 204 : 200);
        };
    }

    Route.Operation remove(BucketRules.Kind kind) {
        return call -> {
            buckets.setDocument(call.bucket(), kind, null);
            call.response().respond(204);
        };
    }

    /**
     * A stored document is returned as it is, so it gets S3's namespace and loses comments and processing instructions.
     */
    private static byte[] normalize(byte[] body, String root) {
        return write(Xml.parse(body, root));
    }

    private static byte[] write(Xml document) {
        return new XmlWriter(document.name()).addChildren(document).finish();
    }
}
