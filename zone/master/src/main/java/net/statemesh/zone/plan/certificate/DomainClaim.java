// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.certificate;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;

/**
 * One project's claim to a domain. Several projects can claim the same name, and DNS decides between them.
 *
 * @param hosts the names that prove this claim when a CNAME or TXT record contains one, the recommended name first
 */
public record DomainClaim(List<String> hosts) {
    private static final int ID_CHARS = 12;

    /**
     * The name that proves a domain for a whole project. It has two labels below the zone, so it never equals a
     * generated host. It derives from the namespace's UID, so a record left behind by a deleted project proves nothing
     * for a later project of the same name.
     */
    public static String projectHost(String namespaceUid, ZoneSettings zone) {
        String digest = UUID.nameUUIDFromBytes(namespaceUid.getBytes(StandardCharsets.UTF_8))
                .toString();
        return digest.substring(digest.length() - ID_CHARS) + ".project." + Hostnames.suffix(zone);
    }

    /**
     * The claim that the records prove. A CNAME record takes precedence over a TXT record, because it also decides
     * where the traffic goes.
     *
     * @param claims in the order that breaks a tie
     */
    public static Optional<DomainClaim> winner(List<DomainClaim> claims, DomainCheck.Records found) {
        return claims.stream()
                .filter(claim -> claim.in(found.aliases()).isPresent())
                .findFirst()
                .or(() -> claims.stream()
                        .filter(claim -> claim.in(found.proofs()).isPresent())
                        .findFirst());
    }

    /** The host that the records contain, or else the recommended one. */
    public String host(DomainCheck.Records found) {
        return in(found.aliases()).or(() -> in(found.proofs())).orElse(hosts.getFirst());
    }

    /** The record changes that would move the domain from the winner to this claim. */
    public List<String> changesToReplace(DomainClaim winner, String domain, DomainCheck.Records found) {
        Optional<String> alias = winner.in(found.aliases());
        if (alias.isPresent()) {
            return List.of(DomainCheck.changeAlias(domain, found.aliases().getFirst(), host(found)));
        }
        String remove = "remove  " + DomainCheck.proof(domain, winner.host(found));
        return in(found.proofs()).isPresent()
                ? List.of(remove)
                : List.of(remove, "add  " + DomainCheck.proof(domain, host(found)));
    }

    private Optional<String> in(List<String> values) {
        return hosts.stream().filter(values::contains).findFirst();
    }
}
