// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.BucketStatus;

/** A key of a bucket with its current credentials. */
public record IssuedKey(String bucket, BucketKey key, Credentials credentials) {
    BucketStatus.Key status() {
        return new BucketStatus.Key(
                key.name(), key.permission(), credentials.accessKeyId(), BucketSecret.name(bucket, key.name()));
    }
}
