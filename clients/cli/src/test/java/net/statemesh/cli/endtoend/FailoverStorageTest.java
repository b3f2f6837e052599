// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverStorageTest extends EndToEndFixture {
    private static final String PAIRED = """
            apiVersion: statemesh.net/v1alpha1
            kind: Application
            metadata: {name: %s, annotations: {statemesh.net/failover: west/shop/0a1b2c3d-0000-4000-8000-000000000000}}
            spec: {containers: [{name: web, image: "ok:1", env: [%s]}], %s}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''|volumes: [{name: data, path: /data, size: 1Gi}]|the volume at /data
            ''|shared: [{name: media, path: /media}]|the file system 'media'
            {name: URL, secret: {name: database.orders, key: DATABASE_URL}}|''|the database 'orders'
            {name: NAME, secret: {name: bucket.media.default, key: BUCKET_NAME}}|''|a bucket of the zone
            """)
    void aManifestCannotCombineFailoverWithStorageOfTheZone(String variables, String fields, String named)
            throws IOException {
        assertThat(run("deploy", "-f", file(PAIRED.formatted("shop", variables, fields)))
                        .err())
                .contains("SM-ROLLOUT-022", named);
        assertThat(run("apps", "info", "shop").code()).isNotZero();
    }

    @Test
    void anApplicationWithFailoverGetsNoVolumeLater() throws IOException {
        succeed("deploy", "-f", file(PAIRED.formatted("blog", "", "")));

        assertThat(run("deploy", "blog", "--volume", "data:/data:1Gi").err()).contains("SM-ROLLOUT-022");
        assertThat(stored("blog").volumes()).isEmpty();
    }
}
