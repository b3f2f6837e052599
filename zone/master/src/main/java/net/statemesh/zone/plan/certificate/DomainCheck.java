// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.certificate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a domain's records say, and what they lack.
 *
 * @param proven whether they name the application: an address alone leads to every customer of the zone
 * @param missing a sentence for each record to make, change or remove
 */
public record DomainCheck(boolean proven, List<String> missing) {
    /** Before a domain: the name of the TXT record that proves it where no CNAME can stand. */
    public static final String PROOF = "_statemesh.";

    /**
     * As a resolver gives them, in lower case and without final dots.
     *
     * @param aliases targets of the chain of CNAME records
     * @param addresses of A and AAAA, at its end
     * @param proofs TXT of {@link #PROOF}
     * @param authorities that the nearest CAA records let issue; none: all
     */
    public record Records(
            List<String> aliases, List<String> addresses, List<String> proofs, List<String> authorities) {}

    /**
     * What the zone wants them to say.
     *
     * @param host the application's generated one
     * @param addresses that it has now
     * @param routers every address that is a router's
     * @param authorities with which the zone orders, as CAA names them; none where that is not known
     */
    public record Target(String host, List<String> addresses, Set<String> routers, List<String> authorities) {}

    public static DomainCheck of(String domain, Records found, Target target) {
        List<String> missing = new ArrayList<>();
        boolean isAlias = found.aliases().contains(target.host());
        boolean hasProof = found.proofs().contains(target.host());
        if (!isAlias && !hasProof && !found.aliases().isEmpty()) {
            missing.add(
                    "change  " + domain + ". CNAME " + found.aliases().getFirst() + ".  to  " + target.host() + ".");
        } else if (!isAlias && !hasProof && found.addresses().isEmpty()) {
            missing.add("add  " + domain + ". CNAME " + target.host() + ".");
            missing.add("or, at the top of a domain, where no CNAME can stand:  " + proof(domain, target)
                    + addresses(domain, target));
        } else if (!isAlias) {
            byAddresses(domain, found, target, hasProof, missing);
        }
        if (!found.authorities().isEmpty()
                && !target.authorities().isEmpty()
                && Collections.disjoint(found.authorities(), target.authorities())) {
            missing.add(
                    "add  " + domain + ". CAA 0 issue \"" + target.authorities().getFirst() + "\"");
        }
        return new DomainCheck(isAlias || hasProof, List.copyOf(missing));
    }

    private static void byAddresses(
            String domain, Records found, Target target, boolean hasProof, List<String> missing) {
        if (!hasProof) {
            missing.add("add  " + proof(domain, target));
        }
        if (Collections.disjoint(found.addresses(), target.routers())) {
            target.addresses().forEach(address -> missing.add("add  " + address(domain, address)));
        }
        // an old AAAA beside a right A is the usual reason why an authority fails where the owner's browser does not
        found.addresses().stream()
                .filter(address -> !target.routers().contains(address))
                .forEach(address -> missing.add("remove  " + address(domain, address)));
    }

    private static String proof(String domain, Target target) {
        return PROOF + domain + ". TXT \"" + target.host() + "\"";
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
