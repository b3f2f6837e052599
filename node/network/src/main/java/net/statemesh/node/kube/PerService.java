// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is made of each Service and its EndpointSlices of IPv4. It is made again only where one of them has changed: a zone has thousands,
 * and a change should be live within milliseconds. Used by one thread at a time.
 */
public final class PerService<T> {
    private static final String SERVICE_NAME = "kubernetes.io/service-name";

    private final Maker<T> maker;
    private Map<Key, Made<T>> made = Map.of();
    private @Nullable Object circumstances;

    /** Makes it of one Service. */
    @FunctionalInterface
    public interface Maker<T> {
        T make(Service service, List<EndpointSlice> slices);
    }

    private record Key(String namespace, String name) {
        static Key of(HasMetadata object, String name) {
            return new Key(object.getMetadata().getNamespace(), name);
        }
    }

    private record Made<T>(Service service, List<EndpointSlice> slices, T result) {
        /** An object that has changed is another one. */
        @SuppressWarnings("ReferenceEquality") // comparing them whole would cost more than making the result anew
        boolean isOf(Service now, List<EndpointSlice> slicesNow) {
            if (service != now || slices.size() != slicesNow.size()) {
                return false;
            }
            for (int i = 0; i < slices.size(); i++) {
                if (slices.get(i) != slicesNow.get(i)) {
                    return false;
                }
            }
            return true;
        }
    }

    public PerService(Maker<T> maker) {
        this.maker = maker;
    }

    /**
     * What is made of all of them, in their order.
     *
     * @param latest what else the results depend on: another one makes all anew
     */
    public List<T> of(Collection<Service> services, Collection<EndpointSlice> slices, Object latest) {
        Map<Key, List<EndpointSlice>> byService = new HashMap<>();
        for (EndpointSlice slice : slices) {
            Map<String, String> labels = slice.getMetadata().getLabels();
            String service = labels == null ? null : labels.get(SERVICE_NAME);
            if (service != null && "IPv4".equals(slice.getAddressType())) {
                byService
                        .computeIfAbsent(Key.of(slice, service), unknown -> new ArrayList<>(1))
                        .add(slice);
            }
        }
        Map<Key, Made<T>> before = latest.equals(circumstances) ? made : Map.of();
        Map<Key, Made<T>> next = HashMap.newHashMap(services.size());
        List<T> results = new ArrayList<>(services.size());
        for (Service service : services) {
            Key key = Key.of(service, service.getMetadata().getName());
            List<EndpointSlice> own = byService.getOrDefault(key, List.of());
            Made<T> known = before.get(key);
            Made<T> now = known != null && known.isOf(service, own)
                    ? known
                    : new Made<>(service, own, maker.make(service, own));
            next.put(key, now);
            results.add(now.result());
        }
        made = next;
        circumstances = latest;
        return results;
    }
}
