// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.datapath.changes.Delta;
import org.jspecify.annotations.Nullable;

/**
 * Caches a value derived from each Service and its IPv4 EndpointSlices. Only changed Services are recomputed, because a
 * zone has thousands and a change should apply within milliseconds. The class is not thread-safe.
 */
public final class PerService<T> {
    private static final String SERVICE_NAME = "kubernetes.io/service-name";

    private final Maker<T> maker;
    private final ObjectChanges<Service> serviceChanges = new ObjectChanges<>();
    private final ObjectChanges<EndpointSlice> sliceChanges = new ObjectChanges<>();
    private final Map<Key, Service> services = new HashMap<>();
    private final Map<Key, List<EndpointSlice>> slices = new HashMap<>();
    private final Map<Key, T> results = new HashMap<>();
    private final Set<Key> stale = new LinkedHashSet<>();
    private @Nullable Object circumstances;

    @FunctionalInterface
    public interface Maker<T> {
        T make(Service service, List<EndpointSlice> slices);
    }

    private record Key(String namespace, String name) {
        static Key of(Service service) {
            return new Key(
                    service.getMetadata().getNamespace(), service.getMetadata().getName());
        }

        static Optional<Key> of(@Nullable EndpointSlice slice) {
            return slice == null || !"IPv4".equals(slice.getAddressType())
                    ? Optional.empty()
                    : Optional.ofNullable(slice.getMetadata().getLabels())
                            .map(labels -> labels.get(SERVICE_NAME))
                            .map(name -> new Key(slice.getMetadata().getNamespace(), name));
        }
    }

    public PerService(Maker<T> maker) {
        this.maker = maker;
    }

    /**
     * Returns the values of all Services, in order.
     *
     * @param latest any other input of the values. If it changes, all are recomputed.
     */
    public List<T> of(Collection<Service> services, Collection<EndpointSlice> slices, Object latest) {
        update(() -> List.copyOf(services), () -> List.copyOf(slices), latest);
        return services.stream()
                .map(service -> Objects.requireNonNull(results.get(Key.of(service))))
                .toList();
    }

    /**
     * Returns the results that have changed since the last call that succeeded.
     *
     * @param latest as in {@link #of}
     */
    public Delta<T> update(
            Supplier<List<Service>> allServices, Supplier<List<EndpointSlice>> allSlices, Object latest) {
        serviceChanges.report(allServices, this::serviceChanged);
        sliceChanges.report(allSlices, this::sliceChanged);
        if (!latest.equals(circumstances)) {
            stale.addAll(services.keySet());
            circumstances = latest;
        }
        Map<Key, T> made = new HashMap<>();
        for (Key key : stale) {
            Service service = services.get(key);
            if (service != null) {
                made.put(key, maker.make(service, List.copyOf(slices.getOrDefault(key, List.of()))));
            }
        }
        Delta<T> delta = Delta.empty();
        for (Iterator<Key> keys = stale.iterator(); keys.hasNext(); keys.remove()) {
            Key key = keys.next();
            T after = made.get(key);
            delta.replace(after == null ? results.remove(key) : results.put(key, after), after);
        }
        return delta;
    }

    private void serviceChanged(@Nullable Service before, @Nullable Service after) {
        Key key = Key.of(Objects.requireNonNull(after == null ? before : after));
        services.compute(key, (_, _) -> after);
        stale.add(key);
    }

    private void sliceChanged(@Nullable EndpointSlice before, @Nullable EndpointSlice after) {
        Key.of(before).ifPresent(key -> {
            slices.computeIfPresent(key, (_, own) -> own.remove(before) && own.isEmpty() ? null : own);
            stale.add(key);
        });
        Key.of(after).ifPresent(key -> {
            slices.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(after);
            stale.add(key);
        });
    }
}
