// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.grant.ApplicationRules.Accepted;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.NodeNames;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Sha256;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns applications into invitations. Each one is added to a journal by compare-and-set before its entry is stored, so
 * the limits hold although the enrollment services have no leader.
 */
public final class Applications {
    private static final Logger LOG = LoggerFactory.getLogger(Applications.class);
    private static final String NO_KEY = "0x" + "0".repeat(40);
    private static final int IPV4_SUBNET_BYTES = 3;
    private static final int IPV6_SUBNET_BYTES = 6;
    private static final int SUBNET_LABEL_CHARS = 16;

    private final KubernetesClient client;
    private final GrantStore store;
    private final StoredRecord<Journal> journal;
    private final Bonds bonds;
    private final InstantSource clock;

    /** An application as the service received it. The name and the node key can be empty. */
    public record Request(String name, String nodeKey, String owner, InetAddress source) {
        public Request {
            nodeKey = address("the node key", nodeKey.isEmpty() ? NO_KEY : nodeKey);
            owner = address("the owner", owner);
            name = name.isEmpty() ? name : NodeNames.require(name);
        }

        private static String address(String field, String text) {
            if (!text.matches("0x[0-9a-fA-F]{40}")) {
                throw EnrollmentErrors.error(
                        EnrollmentErrors.INVALID, field + " is not an address.", "use 0x and 40 hexadecimal digits");
            }
            return text.toLowerCase(Locale.ROOT);
        }
    }

    /** The secret keeps the public subnet labels from revealing addresses. */
    private record Journal(String secret, List<Accepted> accepted) {
        static Journal empty() {
            return new Journal(InvitationToken.random().secret(), List.of());
        }

        String subnet(InetAddress source) {
            int bytes = source instanceof Inet4Address ? IPV4_SUBNET_BYTES : IPV6_SUBNET_BYTES;
            return hash(secret + HexFormat.of().formatHex(source.getAddress(), 0, bytes))
                    .substring(0, SUBNET_LABEL_CHARS);
        }
    }

    public Applications(KubernetesClient client, Bonds bonds, InstantSource clock) {
        this.client = client;
        this.store = new GrantStore(client);
        this.journal = new StoredRecord<>(client, "applications.recent", Journal.class, Map.of());
        this.bonds = bonds;
        this.clock = clock;
    }

    /** Throws if the zone would refuse the request for another reason than its bond. It changes nothing. */
    public void check(Request request, OpenTerms terms, ZoneAddresses addresses) {
        Journal present = journal.read().orElseGet(Journal::empty);
        ApplicationRules rules = rules(present);
        if (earlier(rules, request).isEmpty()) {
            Accepted _ = judge(request, present, rules, terms, addresses);
        }
    }

    /** The caller must have verified that the node key signed the request. */
    public Messages.Invited accept(Request request, OpenTerms terms, ZoneAddresses addresses) {
        MachineEntry entry = GrantStore.retryOnConflict(() -> {
            StoredRecord.Version<Journal> version = journal.version();
            Journal present = version.value().orElseGet(Journal::empty);
            ApplicationRules rules = rules(present);
            return earlier(rules, request).orElseGet(() -> {
                Accepted accepted = judge(request, present, rules, terms, addresses);
                long block = requireLocked(accepted.nodeKey(), accepted.owner(), terms.bondWei());
                journal.replace(
                        version,
                        new Journal(
                                present.secret(),
                                Stream.concat(rules.recent().stream(), Stream.of(accepted))
                                        .distinct()
                                        .toList()));
                return invite(rules, accepted, terms, block);
            });
        });
        NodeTerms invited = entry.terms().orElseThrow();
        return new Messages.Invited(entry.name(), token(invited.id()), invited.expires());
    }

    /** Checks the bond again before an applicant gets its grant. */
    public void requireBond(MachineEntry entry) {
        entry.application()
                .ifPresent(applied ->
                        requireLocked(entry.terms().orElseThrow().nodeKey(), applied.owner(), applied.bondWei()));
    }

    public static StateMeshException closed() {
        return EnrollmentErrors.error(
                EnrollmentErrors.CLOSED,
                "the zone does not accept machines without an invitation.",
                "ask the zone's administrator for an invitation, or join another zone");
    }

    /** The entries are read after the journal, so that every accepted application is in one of them. */
    private ApplicationRules rules(Journal present) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        return new ApplicationRules(
                store.entries().list().getItems().stream()
                        .map(MachineEntry::new)
                        .collect(Collectors.toMap(MachineEntry::name, entry -> entry)),
                present.accepted().stream()
                        .filter(each ->
                                each.time().plus(ApplicationRules.WINDOW).isAfter(now))
                        .toList(),
                now);
    }

    private static Optional<MachineEntry> earlier(ApplicationRules rules, Request request) {
        Optional<MachineEntry> entry = rules.entryOf(request.nodeKey());
        if (entry.isPresent() && entry.get().application().isEmpty()) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.NAME_TAKEN,
                    "the zone has invited this machine as " + entry.get().name() + ".",
                    "join with that invitation: statemesh node join FILE");
        }
        return entry;
    }

    private Accepted judge(
            Request request, Journal present, ApplicationRules rules, OpenTerms terms, ZoneAddresses addresses) {
        if (!terms.open()) {
            throw closed();
        }
        // Every node's pod range would otherwise count as another subnet.
        String source = request.source().getHostAddress();
        if (Ipv4Range.parse(source + "/32").filter(addresses.range()::contains).isPresent()) {
            throw EnrollmentErrors.invalid(
                    "the source address", source, "an address outside the zone's range " + addresses);
        }
        rules.requireNotBanned(request.nodeKey(), request.owner());
        return rules.pending()
                .filter(each -> each.nodeKey().equals(request.nodeKey()))
                .findFirst()
                .orElseGet(() -> {
                    String name = rules.name(request.name(), request.nodeKey());
                    Accepted wanted = new Accepted(
                            name,
                            request.nodeKey(),
                            request.owner(),
                            present.subnet(request.source()),
                            rules.idOf(name),
                            rules.now());
                    if (client.nodes().withName(wanted.name()).get() != null) {
                        throw ApplicationRules.nameTaken(wanted.name());
                    }
                    rules.requireWithinLimits(wanted, terms, addresses.maxNodes());
                    return wanted;
                });
    }

    /** Returns the block at which the bond was seen. */
    private long requireLocked(String nodeKey, String owner, BigInteger requiredWei) {
        Bonds.Seen bond;
        try {
            bond = bonds.of(nodeKey);
        } catch (StateMeshException e) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.UNAVAILABLE, "the control machine cannot verify the bond: " + e.sentence());
        }
        if (!bond.isLocked() || !bond.covers(owner, requiredWei)) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.NO_BOND,
                    "at block " + bond.block() + " of the zone's chain, " + owner + " has not locked " + requiredWei
                            + " wei for the node key " + nodeKey + ".",
                    "check that the network file is that of the zone, then run the command again");
        }
        return bond.block();
    }

    private MachineEntry invite(ApplicationRules rules, Accepted accepted, OpenTerms terms, long block) {
        MachineEntry before = rules.entries().getOrDefault(accepted.name(), MachineEntry.named(accepted.name()));
        String id = UUID.randomUUID().toString();
        Map<String, String> labels = Map.of(
                TrustTier.LABEL,
                TrustTier.PROBATION.word(),
                TrustTier.OWNER_LABEL,
                accepted.owner(),
                TrustTier.SUBNET_LABEL,
                accepted.subnet(),
                Labels.OPERATOR,
                accepted.owner());
        NodeTerms invited = new NodeTerms(
                id,
                token(id).hash(),
                accepted.time().plus(ApplicationRules.LIFETIME),
                accepted.nodeKey(),
                false,
                labels,
                new Allocatable(terms.cpuMillis(), terms.memoryBytes()),
                Instant.EPOCH);
        MachineEntry saved = store.save(before.emptied()
                .with(invited)
                .with(new MachineEntry.Application(accepted.owner(), accepted.subnet(), terms.bondWei(), block)));
        LOG.info("event=node-applied node={} key={} owner={}", accepted.name(), accepted.nodeKey(), accepted.owner());
        return saved;
    }

    /** The token need not be secret, because only the node key can use the invitation. */
    private static InvitationToken token(String id) {
        return new InvitationToken(hash(id));
    }

    private static String hash(String text) {
        return HexFormat.of().formatHex(Sha256.of(text.getBytes(UTF_8)));
    }
}
