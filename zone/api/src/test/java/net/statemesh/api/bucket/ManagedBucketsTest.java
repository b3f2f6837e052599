// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class ManagedBucketsTest {
    /** Earlier releases accepted this spec for every bucket. */
    private static final String OPENED =
            "{publicRead: true, keys: [{name: default, permission: Admin}, {name: mine, permission: ReadWrite}]}";

    @Test
    void onlyTheServiceKeyWritesAndNoKeyAdministers() {
        BucketSpec served = served("statemesh.net/database-archive", OPENED);

        assertThat(served.publicRead()).isFalse();
        assertThat(served.keys())
                .map(key -> key.name() + " " + key.permission())
                .containsExactly("default READ_WRITE", "mine READ_ONLY");
    }

    @Test
    void bucketWithOnlyTheServiceKeyGetsOneForReading() {
        assertThat(served("statemesh.net/file-system", "{}").keys())
                .map(key -> key.name() + " " + key.permission())
                .containsExactly("default READ_WRITE", "reader READ_ONLY");
    }

    @Test
    void otherBucketsAreServedAsAsked() {
        assertThat(served("team", OPENED).publicRead()).isTrue();
    }

    private static BucketSpec served(String label, String spec) {
        String yaml = "apiVersion: statemesh.net/v1alpha1\nkind: Bucket\nmetadata: {labels: {%s: a}}\nspec: %s"
                .formatted(label, spec);
        return ManagedBuckets.confined(new KubernetesSerialization().unmarshal(yaml, Bucket.class))
                .getSpec();
    }
}
