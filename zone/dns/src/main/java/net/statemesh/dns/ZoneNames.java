// SPDX-License-Identifier: Apache-2.0
package net.statemesh.dns;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.statemesh.dns.ServiceNames.Endpoint;

/** All Services of a zone at one moment, found by name and by address. */
public final class ZoneNames {
    /** Nothing is known yet: no name may be denied. */
    public static final ZoneNames NONE = new ZoneNames(Map.of(), Map.of());

    private final Map<String, ServiceNames> services;
    private final Map<String, String> pointers;

    private ZoneNames(Map<String, ServiceNames> services, Map<String, String> pointers) {
        this.services = services;
        this.pointers = pointers;
    }

    public static ZoneNames of(Collection<ServiceNames> all) {
        Map<String, ServiceNames> services = new HashMap<>();
        Map<String, String> pointers = new HashMap<>();
        for (ServiceNames service : all) {
            String name = service.name() + '.' + service.namespace();
            services.put(name, service);
            if (service.isRemote()) {
                continue;
            }
            service.addresses().forEach(address -> pointers.put(address, name));
            for (Endpoint endpoint : service.endpoints()) {
                // of several Services that lead to a replica, always the same one
                pointers.merge(
                        endpoint.address(), endpoint.label() + '.' + name, (a, b) -> a.compareTo(b) <= 0 ? a : b);
            }
        }
        return new ZoneNames(services, pointers);
    }

    /** No Service has an underscore in its name, so {@code orders_store}, as Compose allows it, is an alias of {@code orders-store}. */
    Optional<ServiceNames> service(String namespace, String name) {
        return Optional.ofNullable(services.get(name.replace('_', '-') + '.' + namespace));
    }

    /** Name of whoever has the address, without {@code svc} and what follows. */
    Optional<String> pointer(String address) {
        return Optional.ofNullable(pointers.get(address));
    }
}
