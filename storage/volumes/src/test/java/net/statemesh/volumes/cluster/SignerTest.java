// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestSpec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignerTest {
    @ParameterizedTest
    @CsvSource({
        "system:serviceaccount:statemesh-system:statemesh-storage, uid-1, node-1",
        "system:serviceaccount:statemesh-system:statemesh-storage, of-a-pod-that-is-gone,",
        "system:serviceaccount:statemesh-system:statemesh-storage, ,",
        "system:serviceaccount:shop:statemesh-storage, uid-1,",
        "system:node:node-1, uid-1,"
    })
    void onlyTheTokenOfAStoragePodNamesANode(String user, @Nullable String podUid, @Nullable String node) {
        Pod service = new PodBuilder()
                .withNewMetadata()
                .withUid("uid-1")
                .endMetadata()
                .withNewSpec()
                .withNodeName("node-1")
                .endSpec()
                .build();
        CertificateSigningRequestSpec request = new CertificateSigningRequestSpec();
        request.setUsername(user);
        if (podUid != null) {
            request.getExtra().put("authentication.kubernetes.io/pod-uid", List.of(podUid));
        }

        assertThat(Signer.nodeOf(request, List.of(service))).isEqualTo(Optional.ofNullable(node));
    }
}
