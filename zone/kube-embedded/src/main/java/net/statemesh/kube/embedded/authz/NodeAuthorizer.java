// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.authz;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.authn.User;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.rules.PodReferences;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;

/**
 * Implements node authorization. RBAC may grant a node more than these rules do.
 *
 * <p>A node may read its own pods and all Nodes, Namespaces, Services, EndpointSlices and NetworkPolicies, and write
 * Events, its Node and its Lease. It may read a Secret, ConfigMap, claim, the claim's volume or that volume's Secret,
 * or request an account's token, only while one of its pods refers to it. The only Node subresource that it may use is
 * its own status.
 *
 * <p>Pod deletions, evictions and status writes, and the creation of Nodes and Leases, are allowed here for any name.
 * {@link NodeRestriction} then limits them to the node's own.
 */
public final class NodeAuthorizer implements Authorizer {
    private static final Set<String> READ = Set.of("get", "list", "watch");
    private static final Set<String> WRITE = Set.of("create", "update", "patch", "delete");

    private final ObjectStore store;
    private final Authorizer next;

    /** Delegates to {@code next} every request that the node rules do not allow. */
    public NodeAuthorizer(ObjectStore store, Authorizer next) {
        this.store = store;
        this.next = next;
    }

    @Override
    public Decision decide(User user, Attributes attributes) {
        String node = user.node();
        if (!node.isEmpty() && attributes.onResource() && allows(node, attributes)) {
            return new Decision(true, "");
        }
        Decision decision = next.decide(user, attributes);
        return decision.allowed() || node.isEmpty()
                ? decision
                : new Decision(false, "no relationship found between node '" + node + "' and this object");
    }

    private boolean allows(String node, Attributes wanted) {
        String verb = wanted.verb();
        boolean own = wanted.name().equals(node);
        return switch (wanted.group() + "/" + wanted.resource()) {
            case "/nodes" ->
                switch (wanted.subresource()) {
                    case "" -> READ.contains(verb) || verb.equals("create") || (own && WRITE.contains(verb));
                    case "status" -> own && (verb.equals("get") || verb.equals("update") || verb.equals("patch"));
                    default -> false;
                };
            case "/pods" -> pods(node, wanted);
            case "/services", "/namespaces", "discovery.k8s.io/endpointslices", "networking.k8s.io/networkpolicies" ->
                READ.contains(verb) && !wanted.subresource().equals("proxy");
            case "/events" -> verb.equals("create") || verb.equals("update") || verb.equals("patch");
            case "/persistentvolumes" ->
                verb.equals("get")
                        && mounts(
                                node,
                                volume -> Json.text(volume, "metadata", "name").equals(wanted.name()));
            case "/secrets", "/configmaps", "/persistentvolumeclaims" ->
                // Without a namespace, the request would match that name in every namespace.
                READ.contains(verb)
                        && !wanted.name().isEmpty()
                        && !wanted.namespace().isEmpty()
                        && (refersTo(node, wanted) || mounts(node, volume -> isSecretOf(volume, wanted)));
            case "coordination.k8s.io/leases" ->
                wanted.namespace().equals("kube-node-lease") && (verb.equals("create") || own);
            case "/serviceaccounts" ->
                wanted.subresource().equals("token")
                        && verb.equals("create")
                        && !wanted.namespace().isEmpty()
                        && refersTo(node, wanted);
            case "authentication.k8s.io/tokenreviews",
                    "authorization.k8s.io/subjectaccessreviews",
                    "authorization.k8s.io/localsubjectaccessreviews" -> verb.equals("create");
            default -> false;
        };
    }

    private boolean pods(String node, Attributes wanted) {
        return switch (wanted.subresource()) {
            case "" ->
                switch (wanted.verb()) {
                    case "get" -> runs(node, wanted);
                    case "list", "watch" -> wanted.selectedNode().equals(node) || runs(node, wanted);
                    default -> wanted.verb().equals("delete");
                };
            case "status" ->
                wanted.verb().equals("update")
                        || wanted.verb().equals("patch")
                        || (wanted.verb().equals("get") && runs(node, wanted));
            case "eviction" -> wanted.verb().equals("create");
            default -> false;
        };
    }

    /** Returns whether the requested pod is bound to the node. */
    private boolean runs(String node, Attributes wanted) {
        StoredObject pod = store.get(new ObjectKey("pods", wanted.namespace(), wanted.name()));
        return pod != null && Json.text(pod.tree(), "spec", "nodeName").equals(node);
    }

    private static boolean isSecretOf(JsonNode volume, Attributes wanted) {
        return wanted.resource().equals("secrets")
                && Stream.of("/spec/csi/nodeStageSecretRef", "/spec/csi/nodePublishSecretRef")
                        .map(volume::at)
                        .anyMatch(secret -> Json.text(secret, "namespace").equals(wanted.namespace())
                                && Json.text(secret, "name").equals(wanted.name()));
    }

    /**
     * Returns whether a pod on the node uses a matching volume. It trusts only the volume's claimRef and its UID,
     * because a claim can name any volume and claim names can be reused.
     */
    private boolean mounts(String node, Predicate<JsonNode> which) {
        return store.list("persistentvolumes", "").objects().stream()
                .map(StoredObject::tree)
                .filter(which)
                .map(volume -> volume.at("/spec/claimRef"))
                .anyMatch(owner -> {
                    ObjectKey key = new ObjectKey(
                            "persistentvolumeclaims", Json.text(owner, "namespace"), Json.text(owner, "name"));
                    StoredObject claim = store.get(key);
                    return claim != null
                            && Json.text(claim.tree(), "metadata", "uid").equals(Json.text(owner, "uid"))
                            && refersTo(node, key);
                });
    }

    private boolean refersTo(String node, Attributes wanted) {
        return refersTo(node, new ObjectKey(wanted.resource(), wanted.namespace(), wanted.name()));
    }

    private boolean refersTo(String node, ObjectKey wanted) {
        for (StoredObject pod : store.list("pods", wanted.namespace()).objects()) {
            JsonNode tree = pod.tree();
            if (Json.text(tree, "spec", "nodeName").equals(node)
                    && PodReferences.to(tree, wanted.resource(), wanted.name())) {
                return true;
            }
        }
        return false;
    }
}
