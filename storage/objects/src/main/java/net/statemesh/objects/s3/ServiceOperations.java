// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import net.statemesh.objects.auth.Caller;
import net.statemesh.objects.auth.Payload;
import net.statemesh.objects.auth.RequestHead;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Permission;
import net.statemesh.objects.protocol.Dates;
import net.statemesh.objects.protocol.Numbers;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Xml;
import net.statemesh.objects.protocol.XmlWriter;
import net.statemesh.objects.rules.BucketRules;
import net.statemesh.objects.rules.PublicAccess;
import net.statemesh.objects.store.Bucket;
import net.statemesh.objects.store.Buckets;
import org.jspecify.annotations.Nullable;

/** ListBuckets and CreateBucket, which need no existing bucket and to which no bucket policy applies. */
final class ServiceOperations {
    private static final int MAX_CONFIGURATION_BYTES = 4096;
    private static final List<String> LIST_OPTIONS =
            List.of("prefix", "max-buckets", "continuation-token", "bucket-region");
    private static final String OWNERSHIP = "x-amz-object-ownership";
    private static final List<String> CREATE_OPTIONS =
            List.of(Acls.HEADER, "x-amz-bucket-object-lock-enabled", OWNERSHIP);

    private final Buckets buckets;

    ServiceOperations(Buckets buckets) {
        this.buckets = buckets;
    }

    void listBuckets(RequestHead request, Caller caller) throws IOException {
        Declaration.Key key = signer(caller);
        if (!request.method().equals("GET") || !request.key().isEmpty()) {
            throw Routes.notImplemented(request);
        }
        Route.refuseUnknown(request, LIST_OPTIONS);
        Map<String, String> query = request.query();
        String region = buckets.declaration().region();
        int limit = (int) Numbers.parse("max-buckets", query.getOrDefault("max-buckets", "10000"), 1, 10_000);
        List<Bucket> visible = buckets.all().stream()
                .filter(bucket -> key.permits(bucket.name(), Permission.READ)
                        && region.equals(query.getOrDefault("bucket-region", region)))
                .filter(bucket -> bucket.name().startsWith(query.getOrDefault("prefix", ""))
                        && bucket.name().compareTo(query.getOrDefault("continuation-token", "")) > 0)
                .toList();
        XmlWriter xml =
                Owner.add(new XmlWriter("ListAllMyBucketsResult"), "Owner").open("Buckets");
        visible.stream()
                .limit(limit)
                .forEach(bucket -> xml.open("Bucket")
                        .add("Name", bucket.name())
                        .add("CreationDate", Dates.iso(bucket.createdMillis()))
                        .add("BucketRegion", region)
                        .close());
        xml.close()
                .add("Prefix", query.get("prefix"))
                .add(
                        "ContinuationToken",
                        visible.size() > limit ? visible.get(limit - 1).name() : null);
        request.exchange().respond(200, Call.XML, xml.finish());
    }

    static boolean isCreateBucket(RequestHead request) {
        return request.method().equals("PUT")
                && request.key().isEmpty()
                && request.query().keySet().stream().allMatch(Route::isCommon);
    }

    /**
     * Succeeds for an existing bucket that the key may write and that fits the request, because many tools call it
     * before they upload.
     */
    void createBucket(RequestHead request, Caller caller) throws IOException {
        Declaration.Key key = signer(caller);
        String name = request.bucket();
        Route.refuseUnknown(request, CREATE_OPTIONS);
        byte[] acl =
                Acls.isPublic(request.header(Acls.HEADER)) ? Acls.document(true).finish() : null;
        byte[] ownership = ownershipControls(request.header(OWNERSHIP));
        BucketRules wanted = BucketRules.NONE
                .with(name, BucketRules.Kind.PUBLIC_ACL, acl)
                .with(name, BucketRules.Kind.OWNERSHIP, ownership);
        wanted.checkChange(BucketRules.Kind.OWNERSHIP, wanted);
        if (!Declaration.isBucketName(name)) {
            throw S3Error.INVALID_BUCKET_NAME.with(
                    "The bucket name '" + name + "' must have 3 to 63 lowercase letters, digits, dots or dashes.");
        }
        if (buckets.find(name) == null
                ? !(key.createBuckets() && key.permits(name, Permission.ADMIN))
                : !key.permits(name, Permission.WRITE)) {
            throw S3Error.ACCESS_DENIED.with("The access key " + key + " is not allowed to create the bucket " + name
                    + ". Create it with `statemesh buckets create`.");
        }
        byte[] document = Call.document(Payload.of(request, caller, true), MAX_CONFIGURATION_BYTES);
        if (document.length > 0) {
            Xml.parse(document, "CreateBucketConfiguration").only("LocationConstraint");
        }
        boolean wantsLock = "true".equalsIgnoreCase(request.header("x-amz-bucket-object-lock-enabled"));
        if (key.createBuckets() && key.permits(name, Permission.ADMIN)) {
            Map<BucketRules.Kind, byte[]> documents = new EnumMap<>(BucketRules.Kind.class);
            if (acl != null) {
                documents.put(BucketRules.Kind.PUBLIC_ACL, acl);
            }
            if (ownership != null) {
                documents.put(BucketRules.Kind.OWNERSHIP, ownership);
            }
            buckets.create(name, wantsLock, documents);
        }
        requireAlreadyTrue(wanted.access(), buckets.get(name));
        if (wantsLock && !buckets.get(name).hasObjectLock()) {
            throw S3Error.INVALID_BUCKET_STATE.with(
                    "The bucket already exists without object lock. Enable it with PutObjectLockConfiguration.");
        }
        request.exchange().set("Location", "/" + name).respond(200);
    }

    private static byte @Nullable [] ownershipControls(@Nullable String ownership) {
        return ownership == null
                ? null
                : new XmlWriter(PublicAccess.OWNERSHIP_ROOT)
                        .open("Rule")
                        .add("ObjectOwnership", ownership)
                        .finish();
    }

    /**
     * An existing bucket is never changed. Tools that create a bucket before they upload treat this refusal as success.
     */
    private static void requireAlreadyTrue(PublicAccess wanted, Bucket bucket) {
        PublicAccess actual = bucket.rules().access();
        if (wanted.hasPublicAcl() && !actual.hasPublicAcl() && !bucket.letsAnyoneRead()) {
            throw S3Error.BUCKET_ALREADY_OWNED_BY_YOU.with(
                    "The bucket already exists without the ACL public-read. Change it with PutBucketAcl.");
        }
        if (!wanted.ownership().isEmpty()
                && !actual.ownership().isEmpty()
                && !wanted.ownership().equals(actual.ownership())) {
            throw S3Error.BUCKET_ALREADY_OWNED_BY_YOU.with("The bucket already exists with the object ownership "
                    + actual.ownership() + ". Change it with PutBucketOwnershipControls.");
        }
    }

    private static Declaration.Key signer(Caller caller) {
        if (caller.key() == null) {
            throw S3Error.ACCESS_DENIED.with("This request must be signed with an access key.");
        }
        return caller.key();
    }
}
