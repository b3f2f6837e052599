// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;

/** The names and the policies of a bucket on an external cluster, where all projects share one namespace. */
public final class ExternalPolicies {
    /**
     * SeaweedFS rejects several exact action names, and reads {@code s3:GetObjectTagging} as a permission to write
     * tags.
     */
    private static final List<String> READ = List.of("s3:Get*", "s3:List*");

    private static final List<String> WRITE = List.of(
            "s3:PutObject",
            "s3:DeleteObject",
            "s3:DeleteObjectVersion",
            "s3:PutObjectTagging",
            "s3:DeleteObjectTagging",
            "s3:AbortMultipartUpload",
            "s3:PutObjectRetention");

    /** A bucket policy is left out, because it could grant more than these lists, or lock the zone out. */
    private static final List<String> ADMIN = List.of(
            "s3:PutBucketCors",
            "s3:PutBucketVersioning",
            "s3:PutObjectLegalHold",
            "s3:PutBucketObjectLockConfiguration");

    private ExternalPolicies() {}

    /**
     * The API server chooses the UID, and only the master writes the status, so a project can neither select nor inherit another bucket of the cluster.
     */
    public static String bucketName(Bucket bucket) {
        String stored = bucket.state().bucketName();
        return stored == null ? bucket.name() + "-" + id(bucket) : stored;
    }

    public static String userName(Bucket bucket, String key) {
        return "statemesh-" + id(bucket) + "-" + key;
    }

    /** Returns the IAM policy of a key. */
    public static String ofKey(String bucketName, BucketKey.Permission permission) {
        Stream<List<String>> actions = switch (permission) {
            case READ_ONLY -> Stream.of(READ);
            case READ_WRITE -> Stream.of(READ, WRITE);
            case ADMIN -> Stream.of(READ, WRITE, ADMIN);
        };
        ObjectNode statement = JsonNodeFactory.instance.objectNode();
        actions.flatMap(List::stream).forEach(statement.putArray("Action")::add);
        statement.putArray("Resource").add(arn(bucketName)).add(arn(bucketName) + "/*");
        return allowing(statement);
    }

    /** Returns the bucket policy that lets anyone read objects. */
    public static String publicRead(String bucketName) {
        ObjectNode statement = JsonNodeFactory.instance.objectNode().put("Principal", "*");
        statement.putArray("Action").add("s3:GetObject");
        statement.putArray("Resource").add(arn(bucketName) + "/*");
        return allowing(statement);
    }

    private static String allowing(ObjectNode statement) {
        ObjectNode policy = JsonNodeFactory.instance.objectNode().put("Version", "2012-10-17");
        policy.putArray("Statement").add(statement.put("Effect", "Allow"));
        return policy.toString();
    }

    private static String arn(String bucketName) {
        return "arn:aws:s3:::" + bucketName;
    }

    private static String id(Bucket bucket) {
        return bucket.getMetadata().getUid().replace("-", "").substring(0, 20);
    }
}
