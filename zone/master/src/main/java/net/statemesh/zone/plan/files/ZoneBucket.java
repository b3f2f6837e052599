// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.files;

/** The state of the Bucket that holds a file system without {@code spec.bucket}. */
public sealed interface ZoneBucket {
    record Missing() implements ZoneBucket {}

    /** A Bucket has the name, but was not created for this file system. */
    record Foreign() implements ZoneBucket {}

    /** Such a Bucket is being deleted. */
    record Leaving() implements ZoneBucket {}

    record NotReady(String message) implements ZoneBucket {}

    /** The URL is the one at which pods of the project reach the bucket. */
    record Ready(String url, String region, String accessKey, String secretKey) implements ZoneBucket {
        @Override
        public String toString() {
            return "Ready[" + url + "]";
        }
    }
}
