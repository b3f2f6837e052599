// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.quota;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import net.statemesh.kube.embedded.crud.DefaultClass;
import net.statemesh.kube.embedded.crud.ObjectWriter;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.store.StoredObject;

/** Computes a namespace's usage of its ResourceQuotas. */
final class QuotaCount {

    static final String QUOTAS = "resourcequotas";

    /** The only namespaced resources whose updates can affect a quota's status. */
    static final Set<String> CHANGING = Set.of(QUOTAS, QuotaNames.PODS, QuotaNames.CLAIMS, "services");

    private static final String CLASS = "storageClassName";

    private final ObjectWriter writer;

    QuotaCount(ObjectWriter writer) {
        this.writer = writer;
    }

    void recount(String namespace) {
        for (StoredObject quota : writer.store().list(QUOTAS, namespace).objects()) {
            ObjectNode next = quota.copy();
            JsonNode hard = next.at("/spec/hard");
            ObjectNode status = Json.child(next, "status");
            status.set("hard", hard.isObject() ? hard.deepCopy() : Json.object());
            ObjectNode amounts = status.putObject("used");
            Map<String, Map<String, BigInteger>> byResource = new HashMap<>();
            hard.fieldNames().forEachRemaining(name -> {
                Map<String, BigInteger> used =
                        byResource.computeIfAbsent(QuotaNames.resource(name), resource -> used(quota, resource));
                amounts.put(name, QuotaNames.text(name, used.getOrDefault(QuotaNames.plain(name), BigInteger.ZERO)));
            });
            // No retry is needed, because a concurrent write to the quota triggers another recount.
            writer.replace(quota, next);
        }
    }

    /** Sums the usage of a resource's objects within the quota's scopes. */
    Map<String, BigInteger> used(StoredObject quota, String resource) {
        Map<String, BigInteger> sum = new HashMap<>();
        for (StoredObject each :
                writer.store().list(resource, quota.key().namespace()).objects()) {
            ObjectNode object = CHANGING.contains(resource) ? each.tree() : Json.object();
            if (Scopes.include(quota.tree(), object)) {
                usage(resource, object).forEach((name, amount) -> sum.merge(name, amount, BigInteger::add));
            }
        }
        return sum;
    }

    /** A claim without a storage class counts toward the default class. */
    Map<String, BigInteger> usage(String resource, ObjectNode object) {
        if (!resource.equals(QuotaNames.CLAIMS) || object.path("spec").has(CLASS)) {
            return Usage.of(resource, object);
        }
        ObjectNode claim = object.deepCopy();
        DefaultClass.of(writer.store(), "storageclasses.storage.k8s.io", "storageclass.kubernetes.io/is-default-class")
                .ifPresent(name -> Json.child(claim, "spec").put(CLASS, name));
        return Usage.of(resource, claim);
    }
}
