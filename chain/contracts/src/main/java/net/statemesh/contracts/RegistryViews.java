// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import net.statemesh.contracts.RegistryEntry.Kind;
import net.statemesh.contracts.RegistryEntry.Range;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/** Reads {@link ContractsV2#REGISTRY} in one state of the chain. */
public final class RegistryViews {
    /** This many entries of the greatest size cost about 10 million gas, a tenth of the default limit. */
    private static final int PAGE = 40;

    private final UnaryOperator<Bytes> contract;

    /** Takes a function from a call's input to its output, which must always read the same block. */
    public RegistryViews(UnaryOperator<Bytes> contract) {
        this.contract = contract;
    }

    /** The account that may create regions. */
    public Address registrar() {
        return view("registrar").only().asAddress();
    }

    public Optional<RegistryEntry> find(Kind kind, String name) {
        return Optional.of(entry(view("entryOf", kind.code, name).only()))
                .filter(entry -> !entry.owner().equals(Address.ZERO));
    }

    /** All regions or all zones, in the order of their creation. */
    public List<RegistryEntry> entries(Kind kind) {
        List<RegistryEntry> all = new ArrayList<>();
        for (int from = 0; all.size() == from; from += PAGE) {
            view("entries", kind.code, from, PAGE)
                    .only()
                    .items()
                    .map(RegistryViews::entry)
                    .forEach(all::add);
        }
        return all;
    }

    /** Whether this operator may register a tower for this node. */
    public Admission admissionOf(String zone, String node, Address nodeKey, Address operator) {
        return view("admissionOf", zone, node, nodeKey, operator).only().asEnum(Admission.values());
    }

    /** Whether a registered tower may continue. */
    public Admission standingOf(Tower tower) {
        return view("standingOf", tower.zone(), tower.nodeKey()).only().asEnum(Admission.values());
    }

    /** The key that is admitted under this name. Towers from version 1 of the contracts are admitted without one. */
    public Optional<Address> nodeKeyOf(String zone, String node) {
        return Optional.of(view("nodeKeyOf", zone, node).only().asAddress()).filter(key -> !key.equals(Address.ZERO));
    }

    /** This needs version 3 of the contract, and omits the keys that were admitted before it. */
    public List<Address> admittedKeys(String zone) {
        return view("admittedKeys", zone)
                .only()
                .items()
                .map(AbiValues::asAddress)
                .toList();
    }

    /** This needs version 3 of the contract. */
    public Attestation attestationOf(String zone) {
        AbiValues out = view("attestationOf", zone);
        return new Attestation(
                out.get("expirySlot").asLong(),
                out.get("serving").items().map(AbiValues::asAddress).collect(Collectors.toSet()));
    }

    /** This needs version 3 of the contract. */
    public boolean mayAttest(String zone, Address account) {
        return view("mayAttest", zone, account).only().asBoolean();
    }

    private AbiValues view(String function, Object... arguments) {
        return RegistryCalls.ABI.view(contract, function, arguments);
    }

    private static RegistryEntry entry(AbiValues out) {
        return new RegistryEntry(
                out.get("name").asText(),
                out.get("region").asText(),
                out.get("owner").asAddress(),
                out.get("live").asBoolean(),
                out.get("endpoints").items().map(AbiValues::asText).toList(),
                out.get("ranges").items().map(RegistryViews::range).toList());
    }

    private static Range range(AbiValues out) {
        return new Range(
                out.get("network").asWord().toBigInteger(),
                out.get("prefixBits").asInt());
    }
}
