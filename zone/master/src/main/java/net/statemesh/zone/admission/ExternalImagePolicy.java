// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.admissionregistration.v1beta1.MutatingAdmissionPolicyBindingBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1beta1.MutatingAdmissionPolicyBuilder;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;

/**
 * Sets {@code imagePullPolicy: Always} for images of external registries, so that the registry checks the pod's
 * credentials even if the node has cached the image. Unlike the admission plugin {@code AlwaysPullImages}, it exempts
 * the zone's registry, whose images must restart while the control plane is down.
 */
final class ExternalImagePolicy {
    private static final String NAME = "statemesh-external-images";

    /** A node does not pull from its loopback address, so its operator has imported every image with this prefix. */
    private static final String PRELOADED = "localhost/";

    private ExternalImagePolicy() {}

    static List<HasMetadata> alwaysPulling(String registry) {
        String isUnchecked = "c.imagePullPolicy != 'Always' && !c.image.startsWith(%s) && !c.image.startsWith(%s)"
                .formatted(Cel.string(registry + "/"), Cel.string(PRELOADED));
        return List.of(
                new MutatingAdmissionPolicyBuilder()
                        .withMetadata(ObjectMetadata.named(NAME))
                        .withNewSpec()
                        .withFailurePolicy("Fail")
                        .withReinvocationPolicy("IfNeeded")
                        .withNewMatchConstraints()
                        .addNewResourceRule()
                        .withApiGroups("")
                        .withApiVersions("v1")
                        .withResources("pods")
                        .withOperations(PolicyBuilder.CREATE)
                        .endResourceRule()
                        .withNewNamespaceSelector()
                        .addNewMatchExpression()
                        .withKey(Labels.PROJECT)
                        .withOperator("Exists")
                        .endMatchExpression()
                        .endNamespaceSelector()
                        .endMatchConstraints()
                        .addNewMatchCondition(
                                "(%s).exists(c, %s)".formatted(Cel.containers("object.spec"), isUnchecked), "external")
                        .addNewMutation()
                        .withPatchType("JSONPatch")
                        .withNewJsonPatch(
                                patch("containers", isUnchecked) + " + " + patch("initContainers", isUnchecked))
                        .endMutation()
                        .endSpec()
                        .build(),
                new MutatingAdmissionPolicyBindingBuilder()
                        .withMetadata(ObjectMetadata.named(NAME))
                        .withNewSpec()
                        .withPolicyName(NAME)
                        .endSpec()
                        .build());
    }

    private static String patch(String field, String condition) {
        return """
                object.spec.?%1$s.orValue([]).transformList(i, c, %2$s,
                  JSONPatch{op: 'add', path: '/spec/%1$s/' + string(i) + '/imagePullPolicy', value: 'Always'})""".formatted(field, condition);
    }
}
