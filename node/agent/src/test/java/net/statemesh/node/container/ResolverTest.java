// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodDNSConfig;
import io.fabric8.kubernetes.api.model.PodDNSConfigBuilder;
import java.util.List;
import net.statemesh.node.cri.wire.DNSConfig;
import org.junit.jupiter.api.Test;

class ResolverTest {
    private static final Resolver NODE = Resolver.parse(List.of(
            "# made by hand",
            "nameserver 10.0.0.53",
            "nameserver\t10.0.0.54 ",
            "search old.example",
            "search example.com corp.example.com",
            "options timeout:1 rotate",
            ""));

    @Test
    void dnsConfigAddsToWhatTheNodeHas() {
        PodDNSConfig more = new PodDNSConfigBuilder()
                .withNameservers("10.0.0.54", "10.0.0.55")
                .withSearches("shop.example")
                .addNewOption("ndots", "2")
                .addNewOption("timeout", "5")
                .addNewOption("use-vc", null)
                .build();
        assertThat(DnsConfigs.of(NODE, more))
                .isEqualTo(DNSConfig.newBuilder()
                        .addAllServers(List.of("10.0.0.53", "10.0.0.54", "10.0.0.55"))
                        .addAllSearches(List.of("example.com", "corp.example.com", "shop.example"))
                        .addAllOptions(List.of("timeout:5", "rotate", "ndots:2", "use-vc"))
                        .build());
    }

    @Test
    void oneOptionLeavesTheServersWhereTheyAre() {
        DNSConfig config = DnsConfigs.of(
                NODE, new PodDNSConfigBuilder().addNewOption("ndots", "2").build());
        assertThat(config.getServersList()).containsExactly("10.0.0.53", "10.0.0.54");
    }
}
