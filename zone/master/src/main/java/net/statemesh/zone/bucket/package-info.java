// SPDX-License-Identifier: Apache-2.0
/**
 * The controller for buckets. Start with {@link net.statemesh.zone.bucket.BucketController}, which hands each bucket to
 * its backend: {@code ZoneBuckets} or {@code ExternalBuckets}.
 */
@NullMarked
package net.statemesh.zone.bucket;

import org.jspecify.annotations.NullMarked;
