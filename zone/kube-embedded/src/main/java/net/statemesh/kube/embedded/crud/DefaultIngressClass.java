// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.store.ObjectStore;

/** Assigns the newest default IngressClass to an Ingress without a class. */
public final class DefaultIngressClass implements Admission.Mutation {

    private static final String FIELD = "ingressClassName";

    private final ObjectStore store;

    public DefaultIngressClass(ObjectStore store) {
        this.store = store;
    }

    @Override
    public void mutate(ResourceCall call, ObjectNode tree) {
        if (call.type().id().equals("ingresses.networking.k8s.io")
                && !tree.path("spec").has(FIELD)
                && !tree.at("/metadata/annotations").has("kubernetes.io/ingress.class")) {
            DefaultClass.of(store, "ingressclasses.networking.k8s.io", "ingressclass.kubernetes.io/is-default-class")
                    .ifPresent(name -> Json.child(tree, "spec").put(FIELD, name));
        }
    }
}
