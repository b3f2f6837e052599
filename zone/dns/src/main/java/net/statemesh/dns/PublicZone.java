// SPDX-License-Identifier: Apache-2.0
package net.statemesh.dns;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.xbill.DNS.Address;
import org.xbill.DNS.CAARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/**
 * Serves a zone's public names authoritatively, without recursion: a wildcard for the healthy routers, and a few exact
 * names. It validates queries, but not the addresses that it is given.
 *
 * @param nameServers addresses of {@code ns1}, {@code ns2} and so on
 * @param authorities the CAs allowed by CAA records; empty allows any
 * @param proofs TXT values of {@code _acme-challenge}
 * @param subdomainProofs returns the TXT values of {@code _acme-challenge.LABEL} for a lowercase label
 */
public record PublicZone(
        Name origin,
        List<String> nameServers,
        List<String> routers,
        List<String> authorities,
        List<String> proofs,
        Function<String, List<String>> subdomainProofs) {
    /** Limits how long clients keep using a dead router. */
    private static final long TTL_SECONDS = 30;

    private static final long LONG_TTL_SECONDS = 3600;
    /** Can be long: under the wildcard, only a record type can be missing. */
    private static final long NEGATIVE_TTL_SECONDS = 300;
    /** Limits answers of every type, so that addresses fit the smallest datagram. */
    private static final int MAX_ADDRESSES = 8;

    private static final String PROOF = "_acme-challenge";

    /** Creates a zone whose subdomains have no certificates of their own. */
    public PublicZone(
            Name origin,
            List<String> nameServers,
            List<String> routers,
            List<String> authorities,
            List<String> proofs) {
        this(origin, nameServers, routers, authorities, proofs, _ -> List.of());
    }

    /** Returns the response. {@code turn} rotates the routers' addresses. */
    public Message answer(Message query, int turn) {
        int refusal = refusal(query);
        Message reply = Replies.of(query, refusal & 0xf);
        reply.getHeader().unsetFlag(Flags.RA);
        if (refusal == Rcode.BADVERS) {
            reply.removeAllRecords(Section.ADDITIONAL);
            reply.addRecord(new OPTRecord(Replies.MAX_DATAGRAM_BYTES, Rcode.BADVERS >>> 4, 0), Section.ADDITIONAL);
        }
        if (refusal == Rcode.NOERROR) {
            fill(reply, query.getQuestion(), turn);
        }
        return reply;
    }

    private int refusal(Message query) {
        Record question = query.getQuestion();
        if (query.getHeader().getOpcode() != Opcode.QUERY) {
            return Rcode.NOTIMP;
        }
        if (query.getHeader().getCount(Section.QUESTION) != 1) {
            return Rcode.FORMERR;
        }
        if (query.getOPT() != null && query.getOPT().getVersion() != 0) {
            return Rcode.BADVERS;
        }
        boolean isTransfer = question.getType() == Type.AXFR || question.getType() == Type.IXFR;
        return isTransfer
                        || question.getDClass() != DClass.IN
                        || !question.getName().subdomain(origin)
                ? Rcode.REFUSED
                : Rcode.NOERROR;
    }

    private void fill(Message reply, Record question, int turn) {
        Optional<List<Record>> all = recordsOf(question.getName(), turn);
        if (all.isPresent()
                && routers.isEmpty()
                && isAddress(question.getType())
                && all.get().stream().noneMatch(each -> isAddress(each.getType()))) {
            // Resolvers would cache a negative response. SERVFAIL sends them to the next server.
            reply.getHeader().setRcode(Rcode.SERVFAIL);
            return;
        }
        reply.getHeader().setFlag(Flags.AA);
        reply.getHeader().setRcode(all.isPresent() ? Rcode.NOERROR : Rcode.NXDOMAIN);
        List<Record> records = all.orElse(List.of());
        // ANY returns one record type, as RFC 8482 allows.
        int type = question.getType() == Type.ANY && !records.isEmpty()
                ? records.getFirst().getType()
                : question.getType();
        List<Record> found = records.stream()
                .filter(each -> each.getType() == type)
                .limit(MAX_ADDRESSES)
                .toList();
        found.forEach(each -> reply.addRecord(each, Section.ANSWER));
        if (found.isEmpty()) {
            // A missing ACME challenge must not be cached, since it may appear a moment later.
            boolean isProof = question.getName().equals(below(PROOF)) || isSubdomainProof(question.getName());
            reply.addRecord(soa(origin, isProof ? 0 : NEGATIVE_TTL_SECONDS), Section.AUTHORITY);
        } else if (type == Type.NS) {
            IntStream.range(0, found.size())
                    .forEach(i -> reply.addRecord(
                            address(server(i), nameServers.get(i), LONG_TTL_SECONDS), Section.ADDITIONAL));
        }
    }

    private static boolean isAddress(int type) {
        return type == Type.A || type == Type.AAAA;
    }

    /** Returns empty if the name does not exist. The wildcard does not match below an existing name (RFC 4592). */
    private Optional<List<Record>> recordsOf(Name name, int turn) {
        List<Record> records = new ArrayList<>();
        if (name.subdomain(below(PROOF))) {
            proofs.forEach(proof -> records.add(new TXTRecord(name, DClass.IN, 0, proof)));
            return Optional.of(records).filter(_ -> name.equals(below(PROOF)));
        }
        for (int i = 0; i < nameServers.size(); i++) {
            if (name.subdomain(server(i))) {
                return name.equals(server(i))
                        ? Optional.of(List.of(address(name, nameServers.get(i), LONG_TTL_SECONDS)))
                        : Optional.empty();
            }
        }
        if (isSubdomainProof(name)) {
            subdomainProofs
                    .apply(name.getLabelString(1).toLowerCase(Locale.ROOT))
                    .forEach(proof -> records.add(new TXTRecord(name, DClass.IN, 0, proof)));
        }
        if (name.equals(origin)) {
            records.add(soa(name, LONG_TTL_SECONDS));
            IntStream.range(0, nameServers.size())
                    .forEach(i -> records.add(new NSRecord(name, DClass.IN, LONG_TTL_SECONDS, server(i))));
        }
        for (int i = 0; i < routers.size(); i++) {
            records.add(address(name, routers.get(Math.floorMod(turn + i, routers.size())), TTL_SECONDS));
        }
        // Every name has CAA records, because a CA checks the target of a customer's CNAME but not its parents.
        authorities.forEach(
                authority -> records.add(new CAARecord(name, DClass.IN, LONG_TTL_SECONDS, 0, "issue", authority)));
        return Optional.of(records);
    }

    private boolean isSubdomainProof(Name name) {
        return name.labels() == origin.labels() + 2 && name.getLabelString(0).equalsIgnoreCase(PROOF);
    }

    /** The serial is constant, because there are no zone transfers. */
    private Record soa(Name name, long ttlSeconds) {
        return new SOARecord(
                name,
                DClass.IN,
                ttlSeconds,
                server(0),
                below("hostmaster"),
                1,
                14_400,
                3600,
                1_209_600,
                NEGATIVE_TTL_SECONDS);
    }

    private Name server(int index) {
        return below("ns" + (index + 1));
    }

    private Name below(String label) {
        return Name.fromConstantString(label + "." + origin);
    }

    private static Record address(Name name, String address, long ttlSeconds) {
        boolean isSix = address.contains(":");
        byte[] bytes = Address.toByteArray(address, isSix ? Address.IPv6 : Address.IPv4);
        return Record.newRecord(name, isSix ? Type.AAAA : Type.A, DClass.IN, ttlSeconds, bytes);
    }
}
