// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import java.util.Map;
import net.statemesh.api.bucket.BucketSecret;

/** How clients reach a bucket. */
public record BucketAddress(String bucketName, String endpoint, String internalEndpoint, String region) {
    /** Returns the entries of a key's Secret. */
    public Map<String, String> secretEntries(Credentials credentials) {
        return Map.of(
                BucketSecret.ACCESS_KEY_ID, credentials.accessKeyId(),
                BucketSecret.SECRET_ACCESS_KEY, credentials.secretAccessKey(),
                BucketSecret.REGION, region,
                BucketSecret.DEFAULT_REGION, region,
                BucketSecret.ENDPOINT, internalEndpoint,
                BucketSecret.S3_ENDPOINT, internalEndpoint,
                BucketSecret.BUCKET_NAME, bucketName,
                BucketSecret.PUBLIC_ENDPOINT, endpoint);
    }
}
