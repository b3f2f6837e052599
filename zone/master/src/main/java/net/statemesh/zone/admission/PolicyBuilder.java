// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ParamRef;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ParamRefBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBindingBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicySpecBuilder;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.error.ErrorCode;

/**
 * Builds a ValidatingAdmissionPolicy and its binding. The policy denies a request if an expression is false or fails.
 */
final class PolicyBuilder {
    static final String CREATE = "CREATE";
    static final String UPDATE = "UPDATE";
    static final String DELETE = "DELETE";

    private static final ParamRef EVERY_PARAMETER = new ParamRefBuilder()
            .withSelector(new LabelSelector())
            .withParameterNotFoundAction("Allow")
            .build();

    private final String name;
    private final ValidatingAdmissionPolicySpecBuilder spec =
            new ValidatingAdmissionPolicySpecBuilder().withFailurePolicy("Fail");

    PolicyBuilder(String name) {
        this.name = name;
    }

    PolicyBuilder on(String group, List<String> resources, String... operations) {
        spec.editOrNewMatchConstraints()
                .addNewResourceRule()
                .withApiGroups(group)
                .withApiVersions("*")
                .withResources(resources)
                .withOperations(operations)
                .endResourceRule()
                .endMatchConstraints();
        return this;
    }

    /** Matches all kinds, without their subresources, in the namespaces that have the label. */
    PolicyBuilder onNamespacedObjects(String label, String... operations) {
        on("*", List.of("*"), operations);
        spec.editMatchConstraints()
                .editLastResourceRule()
                .withScope("Namespaced")
                .endResourceRule()
                .endMatchConstraints();
        return inNamespacesWith(label);
    }

    PolicyBuilder inProjects() {
        return inNamespacesWith(Labels.PROJECT);
    }

    PolicyBuilder inNamespacesWith(String label) {
        spec.editOrNewMatchConstraints().withNamespaceSelector(having(label)).endMatchConstraints();
        return this;
    }

    static LabelSelector having(String label) {
        return new LabelSelectorBuilder()
                .addNewMatchExpression()
                .withKey(label)
                .withOperator("Exists")
                .endMatchExpression()
                .build();
    }

    /** Evaluates the policy with each object of this kind in the request's namespace as {@code params}. */
    PolicyBuilder forEach(Dependent.Kind kind) {
        spec.withNewParamKind(kind.apiVersion(), kind.typeName());
        return this;
    }

    /**
     * Admits requests while the policy cannot be evaluated. For up to 30 s after its start, Kubernetes does not know a
     * custom resource as a parameter kind, and would deny everything that the resource rules match.
     */
    PolicyBuilder failingOpen() {
        spec.withFailurePolicy("Ignore");
        return this;
    }

    PolicyBuilder when(String condition, String expression) {
        spec.addNewMatchCondition(expression.strip(), condition);
        return this;
    }

    /** Defines {@code variables.NAME}, which is evaluated when it is first used. */
    PolicyBuilder let(String variable, String expression) {
        spec.addNewVariable(expression.strip(), variable);
        return this;
    }

    /** @param message a text in which each {@code ${EXPRESSION}} stands for a CEL string */
    PolicyBuilder require(String expression, String message) {
        spec.addNewValidation()
                .withExpression(expression.strip())
                .withMessageExpression(Cel.interpolated(message))
                .endValidation();
        return this;
    }

    /** Denies with a message that the API client turns into an error with this code, a sentence and a next step. */
    PolicyBuilder require(String expression, ErrorCode code, String sentence, String step) {
        return require(expression, code.code() + ": " + sentence + ". To " + step + ".");
    }

    /** Requires that a list of strings is empty. In the message, {@code ${found}} stands for its elements. */
    PolicyBuilder forbid(String variable, String list, String message) {
        return let(variable, list)
                .require(
                        "size(variables." + variable + ") == 0",
                        message.replace("${found}", "${variables." + variable + ".join(', ')}"));
    }

    List<HasMetadata> build() {
        return List.of(
                new ValidatingAdmissionPolicyBuilder()
                        .withMetadata(ObjectMetadata.named(name))
                        .withSpec(spec.build())
                        .build(),
                new ValidatingAdmissionPolicyBindingBuilder()
                        .withMetadata(ObjectMetadata.named(name))
                        .withNewSpec()
                        .withPolicyName(name)
                        .withParamRef(spec.hasParamKind() ? EVERY_PARAMETER : null)
                        .withValidationActions("Deny")
                        .endSpec()
                        .build());
    }
}
