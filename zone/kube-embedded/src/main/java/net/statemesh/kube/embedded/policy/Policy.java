// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.cel.PolicyExpressions;
import net.statemesh.kube.embedded.crud.Proposal;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.resource.ResourceRegistry;
import net.statemesh.kube.embedded.selector.LabelSelector;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;

/**
 * One ValidatingAdmissionPolicy for namespaced objects. It supports resource rules without wildcards or subresources, a
 * namespace selector, match conditions, variables, and validations with message expressions. It always fails closed. It acts as if a binding
 * with its name denied requests, and selected every object of its parameter kind in the request's namespace.
 */
final class Policy {
    private final String name;
    private final JsonNode spec;
    private final LabelSelector namespaces;
    private final PolicyExpressions expressions;
    private final ObjectStore store;
    private final ResourceRegistry registry;

    Policy(JsonNode policy, ObjectStore store, ResourceRegistry registry) {
        this.name = Meta.name(policy);
        this.spec = policy.path("spec");
        this.namespaces = LabelSelector.parse(LabelSelector.text(spec.at("/matchConstraints/namespaceSelector")));
        this.expressions = new PolicyExpressions(spec);
        this.store = store;
        this.registry = registry;
    }

    /** Throws the Status that Kubernetes returns if the policy denies the request or cannot be evaluated. */
    void enforce(Proposal proposal) {
        ResourceCall call = proposal.call();
        if (spec.at("/matchConstraints/resourceRules").valueStream().noneMatch(rule -> matches(rule, proposal))) {
            return;
        }
        StoredObject namespace = store.get(new ObjectKey("namespaces", "", call.namespace()));
        if (namespace == null || !namespaces.matches(namespace.tree())) {
            return;
        }
        Optional<String> denial = expressions.denial(
                Map.of(
                        "request", request(call),
                        "object", Objects.requireNonNullElse(proposal.after(), NullNode.getInstance()),
                        "oldObject", Objects.requireNonNullElse(proposal.before(), NullNode.getInstance()),
                        "namespaceObject", namespace.tree()),
                () -> parameters(call.namespace()));
        if (denial.isPresent()) {
            String why = "ValidatingAdmissionPolicy '%1$s' with binding '%1$s' denied request: %2$s"
                    .formatted(name, denial.get());
            ApiException forbidden = ApiException.forbidden(
                    call.type().group(), call.type().plural(), Meta.name(proposal.subject()), why);
            forbidden.details().putArray("causes").addObject().put("message", why);
            throw new ApiException(422, "Invalid", String.valueOf(forbidden.getMessage()), forbidden.details());
        }
    }

    private static boolean matches(JsonNode rule, Proposal proposal) {
        ResourceCall call = proposal.call();
        return call.path().subresource().isEmpty()
                && contains(rule.path("resources"), call.type().plural())
                && contains(rule.path("apiGroups"), call.type().group())
                && contains(rule.path("operations"), proposal.operation().name());
    }

    private static boolean contains(JsonNode list, String text) {
        return list.valueStream().map(JsonNode::asText).anyMatch(text::equals);
    }

    private static ObjectNode request(ResourceCall call) {
        ObjectNode request = Json.object();
        ObjectNode user =
                request.putObject("userInfo").put("username", call.user().name());
        call.user().groups().forEach(user.putArray("groups")::add);
        return request;
    }

    private List<JsonNode> parameters(String namespace) {
        JsonNode kind = spec.path("paramKind");
        if (kind.isMissingNode()) {
            return List.of(NullNode.getInstance());
        }
        return Stream.ofNullable(registry.findKind(Json.text(kind, "apiVersion"), Json.text(kind, "kind")))
                .flatMap(type -> store.list(type.id(), namespace).objects().stream())
                .<JsonNode>map(StoredObject::tree)
                .toList();
    }
}
