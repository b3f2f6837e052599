// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.certificate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares a domain's DNS records with the records that the zone needs.
 *
 * @param proven whether a CNAME or TXT record names the target; an address proves nothing, because all projects
 *     share the routers
 * @param missing one line for each record to add, change or remove
 */
public record DomainCheck(boolean proven, List<String> missing) {
    /** Prefix of the TXT record that proves a domain which cannot have a CNAME record to the zone. */
    public static final String PROOF = "_statemesh.";

    /**
     * A domain's records, in lower case and without trailing dots.
     *
     * @param aliases the targets of the CNAME chain
     * @param addresses the A and AAAA records at the end of that chain
     * @param proofs the TXT records under {@link #PROOF}
     * @param authorities the CAs that the nearest CAA records allow; empty if any CA may issue
     */
    public record Records(
            List<String> aliases, List<String> addresses, List<String> proofs, List<String> authorities) {}

    /**
     * What the records should contain.
     *
     * @param host the application's generated host, or the project's verification host
     * @param addresses the current addresses of that host
     * @param routers all addresses of routers
     * @param authorities the CAA names of the zone's CAs; empty if they are unknown
     */
    public record Target(String host, List<String> addresses, Set<String> routers, List<String> authorities) {}

    public static DomainCheck of(String domain, Records found, Target target) {
        List<String> missing = new ArrayList<>();
        boolean isAlias = found.aliases().contains(target.host());
        boolean hasProof = found.proofs().contains(target.host());
        if (!isAlias && !hasProof && !found.aliases().isEmpty()) {
            missing.add(changeAlias(domain, found.aliases().getFirst(), target.host()));
        } else if (!isAlias && !hasProof && found.addresses().isEmpty()) {
            missing.add("add  " + domain + ". CNAME " + target.host() + ".");
            missing.add("or, for an apex domain, which cannot have a CNAME record:  " + proof(domain, target.host())
                    + addresses(domain, target));
        } else if (!isAlias && !(hasProof && isProxied(found, target))) {
            byAddresses(domain, found, target, hasProof, missing);
        }
        if (forbidsIssuance(found, target)) {
            missing.add(
                    "add  " + domain + ". CAA 0 issue \"" + target.authorities().getFirst() + "\"");
        }
        return new DomainCheck(isAlias || hasProof, List.copyOf(missing));
    }

    /**
     * Whether an order can succeed. The caller checks ownership. An unknown address does not prevent one: a CDN or a
     * load balancer can forward the HTTP-01 challenge.
     */
    public static boolean allowsOrder(Records found, Target target) {
        return (found.aliases().contains(target.host()) || !found.addresses().isEmpty())
                && !forbidsIssuance(found, target);
    }

    /**
     * Advice for a domain whose addresses are all unknown, which means either a proxy or a previous hosting provider.
     */
    public static Optional<String> proxyAdvice(String domain, Records found, Target target) {
        if (!isProxied(found, target)) {
            return Optional.empty();
        }
        String routers = target.addresses().isEmpty() ? target.host() : String.join(", ", target.addresses());
        return Optional.of(
                found.proofs().contains(target.host())
                        ? "The domain does not resolve to the zone's routers (" + routers
                                + "). A CDN or load balancer must forward its requests to them, including /.well-known/acme-challenge/ over plain HTTP. Without one, point the domain at the routers."
                        : "To keep a CDN or load balancer in front of the zone, leave the other records as they are and add  "
                                + proof(domain, target.host()));
    }

    private static boolean isProxied(Records found, Target target) {
        return !found.aliases().contains(target.host())
                && !found.addresses().isEmpty()
                && Collections.disjoint(found.addresses(), target.routers());
    }

    private static boolean forbidsIssuance(Records found, Target target) {
        return !found.authorities().isEmpty()
                && !target.authorities().isEmpty()
                && Collections.disjoint(found.authorities(), target.authorities());
    }

    private static void byAddresses(
            String domain, Records found, Target target, boolean hasProof, List<String> missing) {
        if (!hasProof) {
            missing.add("add  " + proof(domain, target.host()));
        }
        if (Collections.disjoint(found.addresses(), target.routers())) {
            target.addresses().forEach(address -> missing.add("add  " + address(domain, address)));
        }
        // A stale AAAA record next to a correct A record is the usual reason why validation fails although the site
        // opens in a browser.
        found.addresses().stream()
                .filter(address -> !target.routers().contains(address))
                .forEach(address -> missing.add("remove  " + address(domain, address)));
    }

    static String changeAlias(String domain, String from, String to) {
        return "change  " + domain + ". CNAME " + from + ".  to  " + to + ".";
    }

    static String proof(String domain, String host) {
        return PROOF + domain + ". TXT \"" + host + "\"";
    }

    private static String addresses(String domain, Target target) {
        return target.addresses().stream()
                .map(address -> "  and  " + address(domain, address))
                .collect(Collectors.joining());
    }

    private static String address(String domain, String address) {
        return domain + (address.contains(":") ? ". AAAA " : ". A ") + address;
    }
}
