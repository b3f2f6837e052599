// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.contracts.RegistryEntry.Kind;
import net.statemesh.evm.type.Bytes;
import net.statemesh.machine.DnsNames;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code create} and {@code update} for regions and zones.  */
abstract class EditEntry extends ContractCommand {
    private final Kind kind;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the region or zone.")
    private String name = "";

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "Public endpoint; repeatable. The values replace the list, and '' empties it.")
    private @Nullable List<String> endpoints;

    @Option(
            names = "--range",
            paramLabel = "CIDR",
            description = "Address range; repeatable. The values replace the list, and '' empties it.")
    private @Nullable List<String> ranges;

    @Option(
            names = "--owner",
            paramLabel = "ADDRESS",
            description = "Offer the ownership to this account, which has to accept it.")
    private @Nullable String owner;

    EditEntry(Session session, Kind kind) {
        super(session);
        this.kind = kind;
    }

    /** The calls that precede those for the common options. */
    abstract List<Bytes> firstCalls(String entry);

    @Override
    public Integer call() {
        List<Bytes> calls = new ArrayList<>(firstCalls(name));
        if (endpoints != null) {
            calls.add(RegistryCalls.setEndpoints(kind, name, values(endpoints).toList()));
        }
        if (ranges != null) {
            calls.add(RegistryCalls.setRanges(
                    kind, name, values(ranges).map(AddressRanges::parse).toList()));
        }
        if (owner != null) {
            calls.add(RegistryCalls.offerOwnership(kind, name, ShowAccount.parse(owner)));
        }
        String noun = ListEntries.noun(kind);
        if (calls.isEmpty()) {
            throw new StateMeshException(
                    ChainErrors.BAD_VALUE,
                    "No option says what to change.",
                    "statemesh chain " + noun + "s update --help");
        }
        Sender sender = sender();
        ObjectNode result = sender.callRegistry(calls);
        RegistryEntry entry = sender.state().registry().find(kind, name).orElseThrow();
        if (owner != null) {
            session.console()
                    .progress(
                            "The new owner completes the transfer with: statemesh chain " + noun + "s accept " + name);
        }
        return report(
                result.setAll(ListEntries.document(entry)),
                "The " + noun + " " + name + " is " + ListEntries.status(entry) + ", and its owner is " + entry.owner()
                        + ".");
    }

    private static Stream<String> values(List<String> given) {
        return given.stream().filter(value -> !value.isEmpty());
    }

    private static String newName(String name) {
        if (!DnsNames.isLabel(name)) {
            throw ChainErrors.badValue("The name", name, "up to 63 of a-z, 0-9 and inner hyphens");
        }
        return name;
    }

    static final class Region extends EditEntry {
        private final boolean creates;

        Region(Session session, boolean creates) {
            super(session, Kind.REGION);
            this.creates = creates;
        }

        @Override
        List<Bytes> firstCalls(String entry) {
            return creates ? List.of(RegistryCalls.createRegion(newName(entry))) : List.of();
        }
    }

    static final class Zone extends EditEntry {
        private final boolean creates;

        @Option(
                names = "--region",
                paramLabel = "NAME",
                description = "Region of the zone. A new zone needs one, and it cannot be changed once it is set.")
        private @Nullable String region;

        @Option(
                names = "--status",
                paramLabel = "STATUS",
                description = "'live' or 'planned' (default for a new zone: planned). Towers grow only in live zones.")
        private @Nullable String status;

        Zone(Session session, boolean creates) {
            super(session, Kind.ZONE);
            this.creates = creates;
        }

        @Override
        List<Bytes> firstCalls(String entry) {
            List<Bytes> calls = new ArrayList<>();
            if (region != null) {
                calls.add(
                        creates
                                ? RegistryCalls.createZone(newName(entry), region)
                                : RegistryCalls.setRegion(entry, region));
            } else if (creates) {
                throw new StateMeshException(
                        ChainErrors.BAD_VALUE, "A new zone needs --region NAME.", "statemesh chain regions list");
            }
            if (status != null) {
                if (!List.of("live", "planned").contains(status)) {
                    throw ChainErrors.badValue("--status", status, "live or planned");
                }
                calls.add(RegistryCalls.setLive(entry, status.equals("live")));
            }
            return calls;
        }
    }
}
