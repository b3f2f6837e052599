// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

/** An S3 access key. */
public record Credentials(String accessKeyId, String secretAccessKey) {
    @Override
    public String toString() {
        return "Credentials[" + accessKeyId + "]";
    }
}
