// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.machine.ListenAddress;
import net.statemesh.zone.plan.certificate.DomainCheck;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CAARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedResolver;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/** Looks up the DNS records that verify custom domains and ACME challenges, without caching. */
record Lookups(Resolver resolver) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PROPAGATION_TIMEOUT = Duration.ofSeconds(20);
    /**
     * The name servers of the other zones learn a regional challenge through their gateways, which poll twice a second.
     */
    private static final Duration REGIONAL_PROPAGATION = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    static Lookups of(ZoneSettings zone) {
        Resolver resolver = ListenAddress.parse(zone.edge().resolver())
                .<Resolver>map(SimpleResolver::new)
                .orElseGet(ExtendedResolver::new);
        resolver.setTimeout(TIMEOUT);
        return new Lookups(resolver);
    }

    /** Throws IOException if a query fails, which is different from a name without records. */
    DomainCheck.Records records(String domain) throws IOException {
        List<Record> chain = query(domain, Type.A);
        return new DomainCheck.Records(
                of(chain, CNAMERecord.class)
                        .map(alias -> lower(alias.getTarget().toString(true)))
                        .toList(),
                addresses(chain, query(domain, Type.AAAA)),
                texts(DomainCheck.PROOF + domain).stream()
                        .map(text -> lower(text).replaceFirst("\\.$", ""))
                        .toList(),
                authorities(domain));
    }

    List<String> addresses(String host) throws IOException {
        return addresses(query(host, Type.A), query(host, Type.AAAA));
    }

    private static List<String> addresses(List<Record> four, List<Record> six) {
        return Stream.concat(
                        of(four, ARecord.class).map(ARecord::getAddress),
                        of(six, AAAARecord.class).map(AAAARecord::getAddress))
                .map(InetAddress::getHostAddress)
                .sorted()
                .toList();
    }

    private List<String> texts(String name) throws IOException {
        return of(query(name, Type.TXT), TXTRecord.class)
                .map(text -> String.join("", text.getStrings()))
                .toList();
    }

    /** The nearest name that has CAA records decides (RFC 8659, 3). */
    private List<String> authorities(String domain) throws IOException {
        List<CAARecord> found = of(query(domain, Type.CAA), CAARecord.class).toList();
        String parent = domain.substring(domain.indexOf('.') + 1);
        return found.isEmpty() && parent.contains(".")
                ? authorities(parent)
                : found.stream()
                        .filter(each -> each.getTag().equalsIgnoreCase("issue"))
                        .map(each -> lower(each.getValue().split(";", 2)[0].strip()))
                        .toList();
    }

    private List<Record> query(String name, int type) throws IOException {
        Message answer =
                resolver.send(Message.newQuery(Record.newRecord(Name.fromString(name, Name.root), type, DClass.IN)));
        if (answer.getRcode() != Rcode.NOERROR && answer.getRcode() != Rcode.NXDOMAIN) {
            throw new IOException(Rcode.string(answer.getRcode()) + " for " + Type.string(type) + " of " + name);
        }
        return answer.getSection(Section.ANSWER);
    }

    /**
     * Waits until every name server of the zone serves the values. It continues after a timeout, because the CA may
     * reach a server that the master cannot.
     */
    static void awaitProofs(ZoneSettings zone, String domain, List<String> values) throws InterruptedException {
        long deadline = System.nanoTime() + PROPAGATION_TIMEOUT.toNanos();
        for (String address : zone.edge().nameServerAddresses()) {
            Resolver server = new SimpleResolver(new InetSocketAddress(
                    InetAddress.ofLiteral(address), zone.edge().dnsPort()));
            server.setTimeout(TIMEOUT);
            while (System.nanoTime() - deadline < 0
                    && !new Lookups(server).gives("_acme-challenge." + domain, values)) {
                Thread.sleep(POLL_INTERVAL);
            }
        }
        if (!domain.equals(Hostnames.suffix(zone))) {
            Thread.sleep(REGIONAL_PROPAGATION);
        }
    }

    private boolean gives(String name, List<String> values) {
        try {
            return texts(name).containsAll(values);
        } catch (IOException _) {
            return false;
        }
    }

    private static <T extends Record> Stream<T> of(List<Record> records, Class<T> type) {
        return records.stream().filter(type::isInstance).map(type::cast);
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
