// SPDX-License-Identifier: Apache-2.0
package net.statemesh.dns;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import net.statemesh.dns.ServiceNames.Endpoint;
import net.statemesh.dns.ServiceNames.Port;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Address;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/**
 * Resolves the cluster DNS names of one zone. A name without records of any type gets NXDOMAIN even if names exist
 * below it, because an empty response makes some resolvers (musl) skip their remaining search domains. Thread-safe. The
 * caller validates the query's opcode and class.
 */
public final class Authority {
    public static final String DOMAIN = "cluster.local";

    /** Short, because replicas change often. */
    static final long TTL_SECONDS = 5;

    private static final String SPECIFICATION_VERSION = "1.1.0";
    private static final Name ORIGIN = Name.fromConstantString(DOMAIN + ".");
    private static final Name REVERSE = Name.fromConstantString("in-addr.arpa.");
    private static final int SRV_WEIGHT = 100;
    private static final Record SOA = new SOARecord(
            ORIGIN,
            DClass.IN,
            TTL_SECONDS,
            Name.fromConstantString("ns.dns." + DOMAIN + "."),
            Name.fromConstantString("hostmaster." + DOMAIN + "."),
            1,
            7200,
            1800,
            86_400,
            TTL_SECONDS);

    private final Name services;
    private final Predicate<String> isOfZone;
    private final String zone;
    private final byte[] localRouter;

    /**
     * Creates the resolver.
     *
     * @param zone the zone's name; {@code svc.<zone>} is an alias of {@code svc.cluster.local}
     * @param isOfZone tests whether an IPv4 address belongs to the zone
     * @param localRouter the address of the zone's public names if they end in {@code localhost}
     */
    public Authority(String zone, Predicate<String> isOfZone, String localRouter) {
        this.zone = zone;
        this.localRouter = bytes(localRouter);
        this.services = Name.fromConstantString("svc." + zone + ".");
        this.isOfZone = isOfZone;
    }

    /**
     * Resolves a name, or returns empty if the query must be forwarded.
     *
     * @param type a {@link Type}
     * @param turn rotates the addresses, for round-robin DNS
     */
    public Optional<Answer> answer(ZoneNames names, Name question, int type, int turn) {
        if (question.subdomain(REVERSE)) {
            return reverse(names, question, type);
        }
        if (question.subdomain(ORIGIN)) {
            return Optional.of(answer(names, new Question(question, path(question, ORIGIN.labels()), type, turn)));
        }
        if (question.subdomain(services)) {
            return Optional.of(answer(
                    names, new Question(question, path(question, services.labels() - 1), type, turn)));
        }
        Question other = new Question(question, path(question, 1), type, turn);
        // Other servers resolve such names to the loopback address, or not at all.
        boolean isLocalName =
                other.path().indexOf("localhost") == 0 && other.path().lastIndexOf(zone) > 0;
        return isLocalName ? Optional.of(addresses(other, List.of(localRouter))) : remote(names, other);
    }

    /** Resolves {@code NAME.PROJECT.svc.ZONE} for a Service that was imported from another zone. */
    private static Optional<Answer> remote(ZoneNames names, Question question) {
        return question.path().size() == 4 && question.at(1).equals("svc")
                ? names.service(ServiceNames.remoteNamespace(question.at(0), question.at(2)), question.at(3))
                        .map(service -> service(service, question))
                : Optional.empty();
    }

    /**
     * A query. {@code path} holds the labels below the domain, from right to left: svc, project, service, and so on.
     */
    private record Question(Name name, List<String> path, int type, int turn) {
        String at(int depth) {
            return path.get(depth);
        }

        boolean asksFor(int one) {
            return type == one || type == Type.ANY;
        }
    }

    private static List<String> path(Name name, int domainLabels) {
        List<String> path = new ArrayList<>();
        for (int i = name.labels() - domainLabels - 1; i >= 0; i--) {
            path.add(name.getLabelString(i).toLowerCase(Locale.ROOT));
        }
        return path;
    }

    private static Answer answer(ZoneNames names, Question question) {
        String first = question.path().isEmpty() ? "" : question.at(0);
        int depth = question.path().size();
        if (depth == 0) {
            return found(question.asksFor(Type.SOA) ? List.of(SOA) : List.of());
        }
        if (depth == 1 && first.equals("dns-version")) {
            return found(
                    question.asksFor(Type.TXT)
                            ? List.of(new TXTRecord(question.name(), DClass.IN, TTL_SECONDS, SPECIFICATION_VERSION))
                            : List.of());
        }
        if (depth == 3 && first.equals("pod")) {
            byte @Nullable [] address = Address.toByteArray(question.at(2).replace('-', '.'), Address.IPv4);
            return address == null ? nxDomain() : addresses(question, List.of(address));
        }
        return first.equals("svc") && depth >= 3
                ? names.service(question.at(1), question.at(2))
                        .map(service -> ofService(service, question))
                        .orElseGet(Authority::nxDomain)
                : nxDomain();
    }

    private static Answer ofService(ServiceNames service, Question question) {
        return switch (question.path().size()) {
            case 3 -> service(service, question);
            case 4 -> {
                List<byte[]> hosts = service.endpoints().stream()
                        .filter(endpoint -> endpoint.label().equals(question.at(3)))
                        .map(endpoint -> bytes(endpoint.address()))
                        .toList();
                yield !hosts.isEmpty() ? addresses(question, hosts) : nxDomain();
            }
            case 5 -> ports(service, question);
            default -> nxDomain();
        };
    }

    private static Answer service(ServiceNames service, Question question) {
        if (!service.externalName().isEmpty()) {
            Name target = absolute(service.externalName());
            return new Answer(
                    Rcode.NOERROR,
                    List.of(new CNAMERecord(question.name(), DClass.IN, TTL_SECONDS, target)),
                    List.of(),
                    SOA,
                    question.type() == Type.CNAME ? null : target);
        }
        List<byte[]> addresses = service.addresses().isEmpty()
                ? service.endpoints().stream()
                        .map(endpoint -> bytes(endpoint.address()))
                        .toList()
                : service.addresses().stream().map(Authority::bytes).toList();
        return addresses.isEmpty() ? nxDomain() : addresses(question, addresses);
    }

    /** Resolves an SRV name such as {@code _http._tcp.shop.team.svc}. */
    private static Answer ports(ServiceNames service, Question question) {
        Predicate<Port> wanted = port -> question.at(4).equals('_' + port.name())
                && question.at(3).equals('_' + port.protocol())
                && !port.name().isEmpty();
        String name = service.name() + '.' + service.namespace();
        List<Record> found = new ArrayList<>();
        List<Record> additional = new ArrayList<>();
        if (service.addresses().isEmpty()) {
            for (Endpoint endpoint : service.endpoints()) {
                endpoint.ports().stream()
                        .filter(wanted)
                        .forEach(port -> add(
                                question, port, endpoint.label() + '.' + name, endpoint.address(), found, additional));
            }
        } else {
            service.ports().stream()
                    .filter(wanted)
                    .forEach(port ->
                            add(question, port, name, service.addresses().getFirst(), found, additional));
        }
        if (found.isEmpty()) {
            return nxDomain();
        }
        return question.asksFor(Type.SRV) ? new Answer(Rcode.NOERROR, found, additional, SOA, null) : found(List.of());
    }

    private static void add(
            Question question, Port port, String name, String address, List<Record> found, List<Record> additional) {
        Name target = ofService(name);
        found.add(new SRVRecord(question.name(), DClass.IN, TTL_SECONDS, 0, SRV_WEIGHT, port.number(), target));
        additional.add(new ARecord(target, DClass.IN, TTL_SECONDS, bytes(address)));
    }

    private Optional<Answer> reverse(ZoneNames names, Name question, int type) {
        List<String> path = path(question, REVERSE.labels());
        String address = String.join(".", path);
        Optional<String> pointer = names.pointer(address);
        if (pointer.isEmpty()) {
            return isOfZone.test(address) ? Optional.of(nxDomain()) : Optional.empty();
        }
        return Optional.of(found(
                type == Type.PTR || type == Type.ANY
                        ? List.of(new PTRRecord(question, DClass.IN, TTL_SECONDS, ofService(pointer.get())))
                        : List.of()));
    }

    private static Answer addresses(Question question, List<byte[]> addresses) {
        if (!question.asksFor(Type.A)) {
            return found(List.of());
        }
        List<Record> records = new ArrayList<>();
        for (byte[] address : addresses) {
            records.add(new ARecord(question.name(), DClass.IN, TTL_SECONDS, address));
        }
        Collections.rotate(records, question.turn());
        return found(records);
    }

    private static Answer found(List<Record> records) {
        return new Answer(Rcode.NOERROR, records, List.of(), SOA, null);
    }

    private static Answer nxDomain() {
        return new Answer(Rcode.NXDOMAIN, List.of(), List.of(), SOA, null);
    }

    private static Name ofService(String name) {
        return Name.fromConstantString(name + ".svc." + DOMAIN + ".");
    }

    private static Name absolute(String name) {
        return Name.fromConstantString(name.endsWith(".") ? name : name + '.');
    }

    private static byte[] bytes(String address) {
        byte @Nullable [] bytes = Address.toByteArray(address, Address.IPv4);
        if (bytes == null) {
            throw new IllegalArgumentException("not an IPv4 address: " + address);
        }
        return bytes;
    }
}
