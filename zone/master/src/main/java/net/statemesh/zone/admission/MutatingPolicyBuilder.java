// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.admissionregistration.v1beta1.MutatingAdmissionPolicyBindingBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1beta1.MutatingAdmissionPolicyBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1beta1.MutatingAdmissionPolicySpecBuilder;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;

/** Builds a MutatingAdmissionPolicy and its binding. The policy denies a request if an expression fails. */
final class MutatingPolicyBuilder {
    private final String name;
    private final MutatingAdmissionPolicySpecBuilder spec =
            new MutatingAdmissionPolicySpecBuilder().withFailurePolicy("Fail").withReinvocationPolicy("IfNeeded");

    MutatingPolicyBuilder(String name) {
        this.name = name;
    }

    MutatingPolicyBuilder on(String group, String resource, String... operations) {
        spec.editOrNewMatchConstraints()
                .addNewResourceRule()
                .withApiGroups(group)
                .withApiVersions("*")
                .withResources(resource)
                .withOperations(operations)
                .endResourceRule()
                .endMatchConstraints();
        return this;
    }

    MutatingPolicyBuilder inProjects() {
        spec.editOrNewMatchConstraints()
                .withNamespaceSelector(PolicyBuilder.having(Labels.PROJECT))
                .endMatchConstraints();
        return this;
    }

    MutatingPolicyBuilder when(String condition, String expression) {
        spec.addNewMatchCondition(expression, condition);
        return this;
    }

    MutatingPolicyBuilder let(String variable, String expression) {
        spec.addNewVariable(expression, variable);
        return this;
    }

    /** Adds an expression that returns a list of {@code JSONPatch} operations. */
    MutatingPolicyBuilder patch(String expression) {
        spec.addNewMutation()
                .withPatchType("JSONPatch")
                .withNewJsonPatch(expression)
                .endMutation();
        return this;
    }

    List<HasMetadata> build() {
        return List.of(
                new MutatingAdmissionPolicyBuilder()
                        .withMetadata(ObjectMetadata.named(name))
                        .withSpec(spec.build())
                        .build(),
                new MutatingAdmissionPolicyBindingBuilder()
                        .withMetadata(ObjectMetadata.named(name))
                        .withNewSpec()
                        .withPolicyName(name)
                        .endSpec()
                        .build());
    }
}
