// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.names;

import java.util.List;
import java.util.Optional;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.dns.PublicZone;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** Responds to queries below {@code REGION.DOMAIN}. Pure. */
final class RegionalNames {
    private static final long ADDRESS_TTL_SECONDS = 3;

    private RegionalNames() {}

    /**
     * Returns empty outside the region's domain. An address query for a host that this zone does not serve gets
     * SERVFAIL, so that the resolver asks another zone.
     */
    static Optional<Message> answer(RegionalHosts region, List<String> authorities, Message query, int turn) {
        if (region.domain().isEmpty() || query.getQuestion() == null) {
            return Optional.empty();
        }
        Name origin = Name.fromConstantString(region.domain() + ".");
        Name name = query.getQuestion().getName();
        if (!name.subdomain(origin)) {
            return Optional.empty();
        }
        RegionalHosts.Host host = region.hosts().get(name.canonicalize().toString(true));
        List<String> addresses = host == null ? List.of() : host.addresses();
        // Resolvers that minimize their queries ask for an address of the domain itself first.
        Message reply = new PublicZone(
                        origin,
                        region.nameServers(),
                        name.equals(origin) || name.getLabelString(0).startsWith("_")
                                ? region.nameServers()
                                : addresses,
                        authorities,
                        region.proofs())
                .answer(query, turn);
        if (host != null) {
            List<Record> records = List.copyOf(reply.getSection(Section.ANSWER));
            reply.removeAllRecords(Section.ANSWER);
            records.forEach(each -> reply.addRecord(
                    Record.newRecord(
                            name, each.getType(), each.getDClass(), ADDRESS_TTL_SECONDS, each.rdataToWireCanonical()),
                    Section.ANSWER));
        }
        return Optional.of(reply);
    }
}
