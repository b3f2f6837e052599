// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.kube.embedded.crud.Admission;
import net.statemesh.kube.embedded.crud.Proposal;
import net.statemesh.kube.embedded.resource.ResourceRegistry;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.view.Versions;

/** Evaluates admission policies where Kubernetes does: after validation, and before the validating webhooks. */
public final class ValidatingPolicies implements Admission.Webhooks {
    private final List<Policy> policies;
    private final Admission.Webhooks webhooks;

    /** @param policies ValidatingAdmissionPolicies that use only what {@link Policy} supports */
    public ValidatingPolicies(
            List<JsonNode> policies, ObjectStore store, ResourceRegistry registry, Admission.Webhooks webhooks) {
        this.policies = policies.stream()
                .map(policy -> new Policy(policy, store, registry))
                .toList();
        this.webhooks = webhooks;
    }

    @Override
    public Optional<ObjectNode> mutate(Proposal proposal, Consumer<ObjectNode> decode, Consumer<ObjectNode> complete) {
        return webhooks.mutate(proposal, decode, complete);
    }

    @Override
    public void validate(Proposal proposal) {
        policies.forEach(policy -> policy.enforce(proposal));
        webhooks.validate(proposal);
    }

    @Override
    public Versions versions() {
        return webhooks.versions();
    }
}
