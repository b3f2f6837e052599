// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.project.Project;
import net.statemesh.zone.install.Roles;
import net.statemesh.zone.install.ZonePods;
import org.junit.jupiter.api.Test;

class ProjectEgressTest {
    @Test
    void projectReachesItsRoutersAndTheInternetWithoutInternalRanges() {
        Project project = new Project();
        project.getMetadata().setName("shop");

        NetworkPolicy policy = ProjectEgress.policy(new ProjectObjects(project).networkPolicy(List.of("vault")));

        assertThat(policy.getSpec().getPolicyTypes()).containsExactly("Egress");
        assertThat(policy.getSpec().getPodSelector().getMatchExpressions())
                .flatMap(LabelSelectorRequirement::getValues)
                .containsExactly("vault");
        assertThat(peers(policy).getLast().getIpBlock().getExcept())
                .contains("10.0.0.0/8", "169.254.0.0/16", "168.63.129.16/32", "192.0.0.0/24");
        assertThat(peers(policy))
                .anyMatch(peer -> peer.getPodSelector() != null
                        && Roles.INGRESS.equals(
                                peer.getPodSelector().getMatchLabels().get(ZonePods.PART)));
    }

    @Test
    void rulesOfAnApplicationOpenNeitherInternalRangesNorOtherNamespaces() {
        NetworkPolicy wanted = Serialization.unmarshal("""
                spec:
                  egress:
                  - to:
                    - ipBlock: {cidr: 169.254.169.254/32}
                    - ipBlock: {cidr: 168.0.0.0/8}
                    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
                """, NetworkPolicy.class);

        assertThat(peers(ProjectEgress.confine(wanted)))
                .satisfiesExactly(
                        block -> assertThat(block.getIpBlock().getExcept()).containsExactly("168.63.129.16/32"),
                        pods -> assertThat(pods.getNamespaceSelector().getMatchExpressions())
                                .map(LabelSelectorRequirement::getKey)
                                .containsExactly(Labels.PROJECT));
    }

    private static List<NetworkPolicyPeer> peers(NetworkPolicy policy) {
        return policy.getSpec().getEgress().getLast().getTo();
    }
}
