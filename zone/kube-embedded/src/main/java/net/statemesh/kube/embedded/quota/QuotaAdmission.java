// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.quota;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.crud.Admission;
import net.statemesh.kube.embedded.crud.ObjectWriter;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.rules.Quantity;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;
import org.jspecify.annotations.Nullable;

/** Enforces ResourceQuotas. It counts the stored objects, because a quota's status may be stale or client-written. */
public final class QuotaAdmission implements Admission.WriteStep {

    /**
     * The quota names for pod counts, CPU and memory. This class does not use the set.
     *
     * @deprecated the set is incomplete, because this class also enforces the other quota names of Kubernetes
     */
    @Deprecated(forRemoval = false)
    public static final Set<String> ENFORCED = Set.of(
            "pods", "count/pods", "cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory");

    /** The number of lock stripes for namespaces. */
    private static final int LOCKS = 64;

    private final ObjectStore store;
    private final QuotaCount count;
    private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();

    public QuotaAdmission(ObjectStore store, QuotaStatus status) {
        this.store = store;
        this.count = status.count();
    }

    /** Creates a step without a {@link QuotaStatus}. The caller must call {@link #recount} after deletions. */
    public QuotaAdmission(ObjectWriter writer, ResourceType quotas) {
        this.store = writer.store();
        this.count = new QuotaCount(writer);
    }

    public void recount(String namespace) {
        count.recount(namespace);
    }

    @Override
    public ObjectNode admit(
            ResourceCall call, @Nullable ObjectNode before, ObjectNode tree, Supplier<ObjectNode> rest) {
        String resource = call.type().id();
        // A status update only reports facts, so a quota never blocks it.
        if (call.namespace().isEmpty() || call.path().subresource().equals("status")) {
            return rest.get();
        }
        List<StoredObject> quotas = store.list(QuotaCount.QUOTAS, call.namespace()).objects().stream()
                .filter(quota -> !hard(quota, resource).isEmpty() && Scopes.include(quota.tree(), tree))
                .toList();
        if (quotas.isEmpty()) {
            return rest.get();
        }
        // The lock makes counting and writing atomic within the namespace.
        synchronized (locks.get(Math.floorMod(call.namespace().hashCode(), LOCKS))) {
            quotas.forEach(quota -> check(call.type(), quota, before, tree));
            ObjectNode written = rest.get();
            count.recount(call.namespace());
            return written;
        }
    }

    private void check(ResourceType type, StoredObject quota, @Nullable ObjectNode before, ObjectNode tree) {
        Map<String, BigInteger> more = count.usage(type.id(), tree);
        if (before != null && Scopes.include(quota.tree(), before)) {
            count.usage(type.id(), before)
                    .forEach((name, amount) -> more.merge(name, amount.negate(), BigInteger::add));
        }
        Map<String, String> hard = hard(quota, type.id());
        List<String> missing = hard.keySet().stream()
                .filter(name ->
                        before == null && of(more, name).signum() == 0 && !Usage.everyContainerSpecifies(tree, name))
                .toList();
        if (!missing.isEmpty()) {
            throw refused(
                    type, tree, "failed quota: " + quota.key().name() + ": must specify " + String.join(",", missing));
        }
        Map<String, BigInteger> used = count.used(quota, type.id());
        hard.entrySet()
                .removeIf(limit -> of(more, limit.getKey()).signum() <= 0
                        || of(more, limit.getKey())
                                        .add(of(used, limit.getKey()))
                                        .compareTo(Quantity.milli(limit.getValue()))
                                <= 0);
        if (!hard.isEmpty()) {
            throw refused(
                    type,
                    tree,
                    "exceeded quota: " + quota.key().name()
                            + ", requested: " + list(hard, name -> QuotaNames.text(name, of(more, name)))
                            + ", used: " + list(hard, name -> QuotaNames.text(name, of(used, name)))
                            + ", limited: " + list(hard, name -> hard.getOrDefault(name, "")));
        }
    }

    /** Returns the quota's limits for one resource. */
    private static Map<String, String> hard(StoredObject quota, String resource) {
        Map<String, String> limits = new TreeMap<>();
        quota.tree()
                .at("/spec/hard")
                .propertyStream()
                .filter(limit -> QuotaNames.resource(limit.getKey()).equals(resource))
                .forEach(limit -> limits.put(limit.getKey(), limit.getValue().asText()));
        return limits;
    }

    private static BigInteger of(Map<String, BigInteger> amounts, String name) {
        return amounts.getOrDefault(QuotaNames.plain(name), BigInteger.ZERO);
    }

    private static String list(Map<String, String> names, Function<String, String> amount) {
        return names.keySet().stream()
                .map(name -> name + "=" + amount.apply(name))
                .collect(Collectors.joining(","));
    }

    private static ApiException refused(ResourceType type, ObjectNode object, String why) {
        return ApiException.forbidden(type.group(), type.plural(), Meta.name(object), why);
    }
}
