// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import net.statemesh.objects.declaration.Permission;
import org.jspecify.annotations.Nullable;

/** The policy actions, each with the permission that grants it to an access key. */
public enum Action {
    ABORT_MULTIPART_UPLOAD("AbortMultipartUpload", Permission.WRITE),
    BYPASS_GOVERNANCE_RETENTION("BypassGovernanceRetention", Permission.ADMIN),
    DELETE_BUCKET("DeleteBucket", Permission.ADMIN),
    DELETE_BUCKET_POLICY("DeleteBucketPolicy", Permission.ADMIN),
    DELETE_BUCKET_WEBSITE("DeleteBucketWebsite", Permission.ADMIN),
    DELETE_OBJECT("DeleteObject", Permission.WRITE),
    DELETE_OBJECT_TAGGING("DeleteObjectTagging", Permission.WRITE),
    DELETE_OBJECT_VERSION("DeleteObjectVersion", Permission.WRITE),
    DELETE_OBJECT_VERSION_TAGGING("DeleteObjectVersionTagging", Permission.WRITE),
    GET_ACCELERATE("GetAccelerateConfiguration", Permission.READ),
    GET_ANALYTICS("GetAnalyticsConfiguration", Permission.READ),
    GET_BUCKET_ACL("GetBucketAcl", Permission.READ),
    GET_BUCKET_CORS("GetBucketCORS", Permission.READ),
    GET_BUCKET_LOCATION("GetBucketLocation", Permission.READ),
    GET_BUCKET_LOGGING("GetBucketLogging", Permission.READ),
    GET_BUCKET_NOTIFICATION("GetBucketNotification", Permission.READ),
    GET_BUCKET_OBJECT_LOCK("GetBucketObjectLockConfiguration", Permission.READ),
    GET_BUCKET_OWNERSHIP("GetBucketOwnershipControls", Permission.READ),
    GET_BUCKET_POLICY("GetBucketPolicy", Permission.READ),
    GET_BUCKET_POLICY_STATUS("GetBucketPolicyStatus", Permission.READ),
    GET_BUCKET_PUBLIC_ACCESS_BLOCK("GetBucketPublicAccessBlock", Permission.READ),
    GET_BUCKET_REQUEST_PAYMENT("GetBucketRequestPayment", Permission.READ),
    GET_BUCKET_TAGGING("GetBucketTagging", Permission.READ),
    GET_BUCKET_VERSIONING("GetBucketVersioning", Permission.READ),
    GET_BUCKET_WEBSITE("GetBucketWebsite", Permission.READ),
    GET_ENCRYPTION("GetEncryptionConfiguration", Permission.READ),
    GET_INTELLIGENT_TIERING("GetIntelligentTieringConfiguration", Permission.READ),
    GET_INVENTORY("GetInventoryConfiguration", Permission.READ),
    GET_LIFECYCLE("GetLifecycleConfiguration", Permission.READ),
    GET_METRICS("GetMetricsConfiguration", Permission.READ),
    GET_OBJECT("GetObject", Permission.READ),
    GET_OBJECT_ACL("GetObjectAcl", Permission.READ),
    GET_OBJECT_LEGAL_HOLD("GetObjectLegalHold", Permission.READ),
    GET_OBJECT_RETENTION("GetObjectRetention", Permission.READ),
    GET_OBJECT_TAGGING("GetObjectTagging", Permission.READ),
    GET_OBJECT_VERSION("GetObjectVersion", Permission.READ),
    GET_OBJECT_VERSION_ACL("GetObjectVersionAcl", Permission.READ),
    GET_OBJECT_VERSION_TAGGING("GetObjectVersionTagging", Permission.READ),
    GET_REPLICATION("GetReplicationConfiguration", Permission.READ),
    LIST_BUCKET("ListBucket", Permission.READ),
    LIST_BUCKET_MULTIPART_UPLOADS("ListBucketMultipartUploads", Permission.READ),
    LIST_BUCKET_VERSIONS("ListBucketVersions", Permission.READ),
    LIST_MULTIPART_UPLOAD_PARTS("ListMultipartUploadParts", Permission.READ),
    PUT_ACCELERATE("PutAccelerateConfiguration", Permission.ADMIN),
    PUT_BUCKET_ACL("PutBucketAcl", Permission.ADMIN),
    PUT_BUCKET_CORS("PutBucketCORS", Permission.ADMIN),
    PUT_BUCKET_LOGGING("PutBucketLogging", Permission.ADMIN),
    PUT_BUCKET_NOTIFICATION("PutBucketNotification", Permission.ADMIN),
    PUT_BUCKET_OBJECT_LOCK("PutBucketObjectLockConfiguration", Permission.ADMIN),
    PUT_BUCKET_OWNERSHIP("PutBucketOwnershipControls", Permission.ADMIN),
    PUT_BUCKET_POLICY("PutBucketPolicy", Permission.ADMIN),
    PUT_BUCKET_PUBLIC_ACCESS_BLOCK("PutBucketPublicAccessBlock", Permission.ADMIN),
    PUT_BUCKET_REQUEST_PAYMENT("PutBucketRequestPayment", Permission.ADMIN),
    PUT_BUCKET_TAGGING("PutBucketTagging", Permission.ADMIN),
    PUT_BUCKET_VERSIONING("PutBucketVersioning", Permission.ADMIN),
    PUT_BUCKET_WEBSITE("PutBucketWebsite", Permission.ADMIN),
    PUT_ENCRYPTION("PutEncryptionConfiguration", Permission.ADMIN),
    PUT_LIFECYCLE("PutLifecycleConfiguration", Permission.ADMIN),
    PUT_OBJECT("PutObject", Permission.WRITE),
    PUT_OBJECT_ACL("PutObjectAcl", Permission.WRITE),
    PUT_OBJECT_LEGAL_HOLD("PutObjectLegalHold", Permission.WRITE),
    PUT_OBJECT_RETENTION("PutObjectRetention", Permission.WRITE),
    PUT_OBJECT_TAGGING("PutObjectTagging", Permission.WRITE),
    PUT_OBJECT_VERSION_ACL("PutObjectVersionAcl", Permission.WRITE),
    PUT_OBJECT_VERSION_TAGGING("PutObjectVersionTagging", Permission.WRITE),
    PUT_REPLICATION("PutReplicationConfiguration", Permission.ADMIN);

    private final String policyName;
    private final Permission permission;

    Action(String name, Permission permission) {
        this.policyName = "s3:" + name;
        this.permission = permission;
    }

    public String policyName() {
        return policyName;
    }

    public Permission permission() {
        return permission;
    }

    /** Returns the action that applies when the request names a version. */
    public Action onVersion(@Nullable String versionId) {
        return versionId == null
                ? this
                : switch (this) {
                    case GET_OBJECT -> GET_OBJECT_VERSION;
                    case GET_OBJECT_ACL -> GET_OBJECT_VERSION_ACL;
                    case PUT_OBJECT_ACL -> PUT_OBJECT_VERSION_ACL;
                    case GET_OBJECT_TAGGING -> GET_OBJECT_VERSION_TAGGING;
                    case PUT_OBJECT_TAGGING -> PUT_OBJECT_VERSION_TAGGING;
                    case DELETE_OBJECT -> DELETE_OBJECT_VERSION;
                    case DELETE_OBJECT_TAGGING -> DELETE_OBJECT_VERSION_TAGGING;
                    default -> this;
                };
    }
}
