// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import static net.statemesh.objects.rules.BucketRules.Kind.CORS;
import static net.statemesh.objects.rules.BucketRules.Kind.ENCRYPTION;
import static net.statemesh.objects.rules.BucketRules.Kind.LIFECYCLE;
import static net.statemesh.objects.rules.BucketRules.Kind.OBJECT_LOCK;
import static net.statemesh.objects.rules.BucketRules.Kind.OWNERSHIP;
import static net.statemesh.objects.rules.BucketRules.Kind.POLICY;
import static net.statemesh.objects.rules.BucketRules.Kind.PUBLIC_ACCESS_BLOCK;
import static net.statemesh.objects.rules.BucketRules.Kind.TAGGING;
import static net.statemesh.objects.rules.BucketRules.Kind.WEBSITE;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.objects.auth.Authenticator;
import net.statemesh.objects.auth.RequestHead;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import net.statemesh.objects.rules.Action;
import net.statemesh.objects.store.Store;
import org.jspecify.annotations.Nullable;

/** The table of operations on existing buckets and their objects. */
final class Routes {
    private static final String VERSION = "versionId";
    private static final String BYPASS = "x-amz-bypass-governance-retention";
    private static final List<String> LISTING = List.of("prefix", "delimiter", "encoding-type");
    private static final List<String> CONDITIONS = List.of("if-match", "if-none-match");
    private static final List<String> DOWNLOAD = List.of(VERSION, "x-amz-checksum-mode");
    /**
     * Some clients repeat these headers of CreateMultipartUpload in the later requests of the upload, which S3 accepts.
     */
    private static final List<String> REPEATED = List.of(
            "x-amz-meta-*",
            "x-amz-storage-class",
            "x-amz-checksum-algorithm",
            "x-amz-checksum-type",
            "x-amz-checksum-mode");

    private final List<Route> routes = new ArrayList<>();

    Routes(Store store, InstantSource clock, Authenticator authenticator) {
        BucketSettings settings = new BucketSettings(store.buckets());
        addBucketRoutes(settings, new ListOperations(store.listings()));
        addAccessRoutes(settings);
        routes.addAll(UnsetSettings.routes());
        Descriptions descriptions = new Descriptions(clock);
        Deletes deletes = new Deletes(store);
        routes.add(bucket("POST", "delete", null, deletes::many).with(BYPASS).buffered());
        routes.add(bucket("POST", "", null, new FormUpload(store, descriptions, authenticator, clock)::post));
        routes.add(object("DELETE", "", Action.DELETE_OBJECT, deletes::one).with(VERSION, BYPASS, "if-match"));
        addObjectRoutes(store, descriptions);
        addObjectSettingRoutes(new ObjectSettings(store.versions(), clock));
    }

    private void addBucketRoutes(BucketSettings settings, ListOperations lists) {
        routes.addAll(List.of(
                bucket("HEAD", "", Action.LIST_BUCKET, settings::head),
                bucket("DELETE", "", Action.DELETE_BUCKET, settings::delete),
                bucket("GET", "location", Action.GET_BUCKET_LOCATION, settings::location),
                bucket("GET", "versioning", Action.GET_BUCKET_VERSIONING, settings::versioning),
                bucket("PUT", "versioning", Action.PUT_BUCKET_VERSIONING, settings::putVersioning),
                bucket("GET", "object-lock", Action.GET_BUCKET_OBJECT_LOCK, settings::objectLock),
                bucket("PUT", "object-lock", Action.PUT_BUCKET_OBJECT_LOCK, settings.put(OBJECT_LOCK)),
                bucket("GET", "policy", Action.GET_BUCKET_POLICY, settings.get(POLICY, S3Error.NO_SUCH_BUCKET_POLICY)),
                bucket("PUT", "policy", Action.PUT_BUCKET_POLICY, settings.put(POLICY))
                        .with("x-amz-confirm-remove-self-bucket-access"),
                bucket("DELETE", "policy", Action.DELETE_BUCKET_POLICY, settings.remove(POLICY)),
                bucket("GET", "cors", Action.GET_BUCKET_CORS, settings.get(CORS, S3Error.NO_SUCH_CORS_CONFIGURATION)),
                bucket("PUT", "cors", Action.PUT_BUCKET_CORS, settings.put(CORS)),
                bucket("DELETE", "cors", Action.PUT_BUCKET_CORS, settings.remove(CORS)),
                bucket(
                        "GET",
                        "lifecycle",
                        Action.GET_LIFECYCLE,
                        settings.get(LIFECYCLE, S3Error.NO_SUCH_LIFECYCLE_CONFIGURATION)),
                bucket("PUT", "lifecycle", Action.PUT_LIFECYCLE, settings.put(LIFECYCLE))
                        .with("x-amz-transition-default-minimum-object-size"),
                bucket("DELETE", "lifecycle", Action.PUT_LIFECYCLE, settings.remove(LIFECYCLE)),
                bucket("GET", "tagging", Action.GET_BUCKET_TAGGING, settings.get(TAGGING, S3Error.NO_SUCH_TAG_SET)),
                bucket("PUT", "tagging", Action.PUT_BUCKET_TAGGING, settings.put(TAGGING)),
                bucket("DELETE", "tagging", Action.PUT_BUCKET_TAGGING, settings.remove(TAGGING)),
                bucket("GET", "", Action.LIST_BUCKET, lists::objectsV1)
                        .with(LISTING)
                        .with("max-keys", "marker")
                        .buffered(),
                bucket("GET", "list-type", Action.LIST_BUCKET, lists::objectsV2)
                        .with(LISTING)
                        .with("max-keys", "continuation-token", "start-after", "fetch-owner")
                        .buffered(),
                bucket("GET", "versions", Action.LIST_BUCKET_VERSIONS, lists::versions)
                        .with(LISTING)
                        .with("max-keys", "key-marker", "version-id-marker")
                        .buffered(),
                bucket("GET", "uploads", Action.LIST_BUCKET_MULTIPART_UPLOADS, lists::uploads)
                        .with(LISTING)
                        .with("max-uploads", "key-marker", "upload-id-marker")
                        .buffered()));
    }

    private void addAccessRoutes(BucketSettings settings) {
        routes.addAll(List.of(
                bucket("GET", "acl", Action.GET_BUCKET_ACL, settings::acl),
                bucket("PUT", "acl", Action.PUT_BUCKET_ACL, settings::putAcl).with(Acls.HEADER),
                bucket("GET", "policyStatus", Action.GET_BUCKET_POLICY_STATUS, settings::policyStatus),
                bucket(
                        "GET",
                        "publicAccessBlock",
                        Action.GET_BUCKET_PUBLIC_ACCESS_BLOCK,
                        settings.get(PUBLIC_ACCESS_BLOCK, S3Error.NO_SUCH_PUBLIC_ACCESS_BLOCK)),
                bucket(
                        "PUT",
                        "publicAccessBlock",
                        Action.PUT_BUCKET_PUBLIC_ACCESS_BLOCK,
                        settings.put(PUBLIC_ACCESS_BLOCK)),
                bucket(
                        "DELETE",
                        "publicAccessBlock",
                        Action.PUT_BUCKET_PUBLIC_ACCESS_BLOCK,
                        settings.remove(PUBLIC_ACCESS_BLOCK)),
                bucket(
                        "GET",
                        "ownershipControls",
                        Action.GET_BUCKET_OWNERSHIP,
                        settings.get(OWNERSHIP, S3Error.OWNERSHIP_CONTROLS_NOT_FOUND)),
                bucket("PUT", "ownershipControls", Action.PUT_BUCKET_OWNERSHIP, settings.put(OWNERSHIP)),
                bucket("DELETE", "ownershipControls", Action.PUT_BUCKET_OWNERSHIP, settings.remove(OWNERSHIP)),
                bucket("GET", "encryption", Action.GET_ENCRYPTION, settings::encryption),
                bucket("PUT", "encryption", Action.PUT_ENCRYPTION, settings.put(ENCRYPTION)),
                bucket("DELETE", "encryption", Action.PUT_ENCRYPTION, settings.remove(ENCRYPTION)),
                bucket(
                        "GET",
                        "website",
                        Action.GET_BUCKET_WEBSITE,
                        settings.get(WEBSITE, S3Error.NO_SUCH_WEBSITE_CONFIGURATION)),
                bucket("PUT", "website", Action.PUT_BUCKET_WEBSITE, settings.put(WEBSITE)),
                bucket("DELETE", "website", Action.DELETE_BUCKET_WEBSITE, settings.remove(WEBSITE))));
    }

    private void addObjectRoutes(Store store, Descriptions descriptions) {
        Reads reads = new Reads(store.versions());
        Writes writes = new Writes(store, descriptions);
        Multipart multipart = new Multipart(store, descriptions);
        routes.addAll(List.of(
                object("GET", "", Action.GET_OBJECT, reads::get).with(DOWNLOAD),
                object("HEAD", "", Action.GET_OBJECT, reads::get).with(DOWNLOAD),
                object("GET", "attributes", Action.GET_OBJECT, reads::attributes)
                        .with(VERSION, "x-amz-object-attributes", "x-amz-max-parts", "x-amz-part-number-marker"),
                object("PUT", "", Action.PUT_OBJECT, writes::put)
                        .with(Descriptions.HEADERS)
                        .with(CONDITIONS)
                        .with(CopySource.HEADERS)
                        .with("x-amz-metadata-directive", "x-amz-tagging-directive", "x-amz-checksum-algorithm"),
                object("POST", "uploads", Action.PUT_OBJECT, multipart::create)
                        .with(Descriptions.HEADERS)
                        .with("x-amz-checksum-algorithm", "x-amz-checksum-type"),
                object("PUT", "uploadId", Action.PUT_OBJECT, multipart::putPart)
                        .with(CopySource.HEADERS)
                        .with(REPEATED)
                        .with("partNumber", "x-amz-copy-source-range"),
                object("POST", "uploadId", Action.PUT_OBJECT, multipart::complete)
                        .with(CONDITIONS)
                        .with(REPEATED)
                        .with("x-amz-mp-object-size")
                        .buffered(),
                object("GET", "uploadId", Action.LIST_MULTIPART_UPLOAD_PARTS, multipart::listParts)
                        .with("max-parts", "part-number-marker"),
                object("DELETE", "uploadId", Action.ABORT_MULTIPART_UPLOAD, multipart::abort)));
    }

    private void addObjectSettingRoutes(ObjectSettings settings) {
        Stream.of(
                        object("GET", "acl", Action.GET_OBJECT_ACL, settings::acl),
                        object("PUT", "acl", Action.PUT_OBJECT_ACL, settings::putAcl)
                                .with(Acls.HEADER),
                        object("GET", "tagging", Action.GET_OBJECT_TAGGING, settings::tags),
                        object("PUT", "tagging", Action.PUT_OBJECT_TAGGING, settings::putTags),
                        object("DELETE", "tagging", Action.DELETE_OBJECT_TAGGING, settings::deleteTags),
                        object("GET", "retention", Action.GET_OBJECT_RETENTION, settings::retention),
                        object("PUT", "retention", Action.PUT_OBJECT_RETENTION, settings::putRetention)
                                .with(BYPASS),
                        object("GET", "legal-hold", Action.GET_OBJECT_LEGAL_HOLD, settings::legalHold),
                        object("PUT", "legal-hold", Action.PUT_OBJECT_LEGAL_HOLD, settings::putLegalHold))
                .forEach(route -> routes.add(route.with(VERSION)));
    }

    /** Returns the only operation that the request can mean. */
    Route find(RequestHead request) {
        Route found = null;
        for (Route route : routes) {
            if (route.method().equals(request.method())
                    && route.isOnObject() == !request.key().isEmpty()
                    && (route.selector().isEmpty()
                            ? found == null
                            : request.query().containsKey(route.selector()))) {
                found = route;
            }
        }
        if (found == null) {
            throw notImplemented(request);
        }
        found.refuseUnknownOptions(request);
        return found;
    }

    boolean isSelector(String parameter) {
        return !parameter.isEmpty()
                && routes.stream().anyMatch(route -> route.selector().equals(parameter));
    }

    static S3Exception notImplemented(RequestHead request) {
        return S3Error.NOT_IMPLEMENTED.with(
                request.method() + " with the parameters " + request.query().keySet() + " is not implemented here.");
    }

    static Route bucket(String method, String selector, @Nullable Action action, Route.Operation operation) {
        // A PUT to a bucket always carries a document.
        return new Route(method, false, selector, action, operation, List.of(), method.equals("PUT"));
    }

    private static Route object(String method, String selector, Action action, Route.Operation operation) {
        return new Route(method, true, selector, action, operation, List.of(), false);
    }
}
