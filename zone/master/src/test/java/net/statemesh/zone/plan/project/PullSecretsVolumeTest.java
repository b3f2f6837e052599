// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PullSecretsVolumeTest {
    @Test
    void firstContainerMountsAVolumeThatSelectsNoKeyOfAnyPullSecret() {
        Pod pod = pod("""
                imagePullSecrets: [{name: shop}, {name: ''}, {name: team}]
                containers: [{name: web, volumeMounts: [{name: cache, mountPath: /cache}]}, {name: proxy}]
                volumes: [{name: cache, emptyDir: {}}]
                """);

        assertThat(PullSecretsVolume.applyTo(pod)).isEqualTo(pod("""
                imagePullSecrets: [{name: shop}, {name: ''}, {name: team}]
                containers:
                - name: web
                  volumeMounts:
                  - {name: cache, mountPath: /cache}
                  - {name: statemesh-pull-secrets, mountPath: /dev/statemesh-pull-secrets, readOnly: true}
                - name: proxy
                volumes:
                - {name: cache, emptyDir: {}}
                - name: statemesh-pull-secrets
                  projected:
                    sources:
                    - secret: {name: shop, optional: true, items: [{key: statemesh-absent, path: '0'}]}
                    - secret: {name: team, optional: true, items: [{key: statemesh-absent, path: '1'}]}
                """));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "[{}]", "[{name: ''}]", "[{name: shop/login}]", "[{name: '..'}]"})
    void podThatNamesNoPossibleSecretIsUnchanged(String secrets) {
        String spec = "{imagePullSecrets: %s, containers: [{name: web}]}".formatted(secrets);
        assertThat(PullSecretsVolume.applyTo(pod(spec))).isEqualTo(pod(spec));
    }

    @Test
    void copyOfAPodDoesNotGetASecondVolume() {
        Pod first = PullSecretsVolume.applyTo(pod("{imagePullSecrets: [{name: shop}], containers: [{name: web}]}"));
        assertThat(PullSecretsVolume.applyTo(first).getSpec().getVolumes()).hasSize(1);
    }

    private static Pod pod(String spec) {
        return Serialization.unmarshal("spec:\n" + spec.indent(2), Pod.class);
    }
}
