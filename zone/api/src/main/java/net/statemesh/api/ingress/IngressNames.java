// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.ingress;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressLoadBalancerIngress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;

/** Computes the hosts that an Ingress requests in its spec, and those that the master has granted in its status. */
public final class IngressNames {
    private static final int RADIX = 36;

    private IngressNames() {}

    /** Returns the generated host. Its ID derives from the UID, so it is stable and users cannot choose it. */
    public static String generated(Ingress ingress, ZoneSettings zone) {
        String name = Hostnames.shortened(
                ingress.getMetadata().getName().replace('.', '-'), Hostnames.MAX_APPLICATION_NAME_LENGTH);
        return Hostnames.generated(name, id(ingress), zone);
    }

    public static String id(Ingress ingress) {
        long digest = UUID.nameUUIDFromBytes(ingress.getMetadata().getUid().getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits();
        String digits = Long.toUnsignedString(digest, RADIX);
        return digits.substring(digits.length() - Hostnames.ID_LENGTH);
    }

    /** Returns the requested hosts in rule order, whether or not they can be granted. */
    public static List<String> wanted(Ingress ingress, ZoneSettings zone) {
        List<IngressRule> rules =
                ingress.getSpec() == null ? List.of() : ingress.getSpec().getRules();
        return rules.isEmpty()
                ? List.of(generated(ingress, zone))
                : rules.stream().map(rule -> of(rule, ingress, zone)).distinct().toList();
    }

    static String of(IngressRule rule, Ingress ingress, ZoneSettings zone) {
        return rule.getHost() == null || rule.getHost().isEmpty() ? generated(ingress, zone) : rule.getHost();
    }

    /** Returns the hosts that the master has granted in the status. */
    public static List<String> held(Ingress ingress) {
        return ingress.getStatus() == null || ingress.getStatus().getLoadBalancer() == null
                ? List.of()
                : ingress.getStatus().getLoadBalancer().getIngress().stream()
                        .map(IngressLoadBalancerIngress::getHostname)
                        .filter(Objects::nonNull)
                        .toList();
    }
}
