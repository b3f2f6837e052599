// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Supplier;
import net.statemesh.kube.embedded.crud.Admission;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;

/**
 * Requires a pod's service account, {@code default} if unset, to exist. A pod without image pull secrets gets the
 * account's.
 */
public final class ServiceAccountAdmission implements Admission.Mutation, Admission.Step {
    private final ObjectStore store;

    public ServiceAccountAdmission(ObjectStore store) {
        this.store = store;
    }

    @Override
    public ObjectNode admit(ResourceCall call, ObjectNode tree, Supplier<ObjectNode> rest) {
        mutate(call, tree);
        return rest.get();
    }

    @Override
    public void mutate(ResourceCall call, ObjectNode tree) {
        if (call.type().id().equals("pods")) {
            ObjectNode spec = Json.child(tree, "spec");
            String named = spec.path("serviceAccountName").asText("");
            String account = named.isEmpty() ? "default" : named;
            spec.put("serviceAccountName", account).put("serviceAccount", account);
            String namespace = Meta.namespace(tree);
            StoredObject found = store.get(new ObjectKey("serviceaccounts", namespace, account));
            if (found == null) {
                throw ApiException.forbidden(
                        "",
                        "pods",
                        Meta.name(tree),
                        "error looking up service account " + namespace + "/" + account + ": serviceaccount \""
                                + account + "\" not found");
            }
            JsonNode secrets = found.tree().path("imagePullSecrets");
            if (spec.path("imagePullSecrets").isEmpty() && !secrets.isEmpty()) {
                spec.set("imagePullSecrets", secrets.deepCopy());
            }
        }
    }
}
