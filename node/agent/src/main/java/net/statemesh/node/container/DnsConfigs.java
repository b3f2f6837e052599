// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import io.fabric8.kubernetes.api.model.PodDNSConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.node.cri.wire.DNSConfig;

/** The resolver configuration of a sandbox. Pure. */
final class DnsConfigs {
    private DnsConfigs() {}

    /** The pod's {@code dnsConfig} adds to the resolver, and replaces options of the same name. */
    static DNSConfig of(Resolver resolver, PodDNSConfig more) {
        Map<String, String> all = new LinkedHashMap<>(resolver.options());
        more.getOptions()
                .forEach(o ->
                        all.put(o.getName(), o.getValue() == null ? o.getName() : o.getName() + ":" + o.getValue()));
        return DNSConfig.newBuilder()
                .addAllServers(joined(resolver.servers(), more.getNameservers()))
                .addAllSearches(joined(resolver.searches(), more.getSearches()))
                .addAllOptions(all.values())
                .build();
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
