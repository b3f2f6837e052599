// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import static net.statemesh.api.ObjectMetadata.version;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.zone.plan.workload.Metadata;

/**
 * The informer of one kind, with checks for whether its cache reflects a write, or has caught up with a fresh list of a
 * namespace. It compares resource versions as numbers, which requires that they count the API server's writes.
 */
public final class Followed<T extends HasMetadata> {
    static final String BY_CONTROLLER = "controller";

    private final Class<T> kind;
    private final SharedIndexInformer<T> informer;
    /** By namespace, whether the watch has caught up with a list request. */
    private final Map<String, BooleanSupplier> caughtUp = new ConcurrentHashMap<>();

    Followed(Class<T> kind, SharedIndexInformer<T> informer) {
        this.kind = kind;
        this.informer = informer;
    }

    static List<String> byController(HasMetadata object) {
        return List.of(object.getMetadata().getNamespace() + "/" + Metadata.controllerUid(object));
    }

    public SharedIndexInformer<T> informer() {
        return informer;
    }

    /** Returns whether the cache has caught up with the namespace as {@link #catchUp} listed it. */
    public boolean isCaughtUp(String namespace) {
        BooleanSupplier shown = caughtUp.get(namespace);
        return shown != null
                && shown.getAsBoolean()
                && (caughtUp.replace(namespace, shown, () -> true) || caughtUp.containsKey(namespace));
    }

    /** Lists the namespace from the API server, unless that was done since the last {@link #doubt}. */
    public void catchUp(KubernetesClient client, String namespace) {
        if (caughtUp.containsKey(namespace)) {
            return;
        }
        Map<String, T> known = all(namespace).stream().collect(Collectors.toMap(Metadata::uid, object -> object));
        List<BooleanSupplier> awaited = new ArrayList<>();
        for (T present : client.resources(kind).inNamespace(namespace).list().getItems()) {
            T shown = known.remove(Metadata.uid(present));
            if (shown == null || version(shown) < version(present)) {
                awaited.add(showing(present));
            }
        }
        known.values().forEach(gone -> awaited.add(past(gone)));
        caughtUp.put(namespace, () -> awaited.stream().allMatch(BooleanSupplier::getAsBoolean));
    }

    /** Forgets that the namespace has caught up, after a write with an unknown outcome or the namespace's deletion. */
    public void doubt(String namespace) {
        caughtUp.remove(namespace);
    }

    /** Returns a check that becomes true when the watch reaches this version of the object. */
    public BooleanSupplier showing(HasMetadata written) {
        ObjectKey key = ObjectKey.of(written);
        long version = version(written);
        return () -> find(key).filter(shown -> version(shown) >= version).isPresent()
                || Long.parseLong(Objects.requireNonNullElse(informer.lastSyncResourceVersion(), "0")) >= version;
    }

    /** Returns a check that becomes true when the watch shows the object as terminating or gone. */
    public BooleanSupplier past(HasMetadata seen) {
        ObjectKey key = ObjectKey.of(seen);
        String uid = Metadata.uid(seen);
        long version = version(seen);
        return () -> find(key)
                .filter(shown ->
                        Metadata.uid(shown).equals(uid) && (version(shown) <= version || !Metadata.isDeleting(shown)))
                .isEmpty();
    }

    Optional<T> find(ObjectKey key) {
        return Optional.ofNullable(informer.getIndexer().getByKey(key.toString()));
    }

    List<T> all(String namespace) {
        return namespace.isEmpty()
                ? informer.getIndexer().list()
                : ConsistentIndex.read(informer.getIndexer(), Cache.NAMESPACE_INDEX, namespace);
    }

    List<T> controlledBy(String namespace, String uid) {
        return ConsistentIndex.read(informer.getIndexer(), BY_CONTROLLER, namespace + "/" + uid);
    }
}
