// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.contracts.RegistryEntry.Kind;
import net.statemesh.contracts.RegistryEntry.Range;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/**
 * Encodes calls that change {@link ContractsV3#REGISTRY}. The contract validates them, and
 * {@code docs/chain/registry.md} says who may send which.
 */
public final class RegistryCalls {
    static final Abi ABI = new Abi(ContractsV3.REGISTRY);

    private RegistryCalls() {}

    /** Makes several calls in one transaction, so that either all or none take effect. */
    public static Bytes multicall(List<Bytes> calls) {
        return ABI.call("multicall", calls);
    }

    public static Bytes createRegion(String name) {
        return ABI.call("createRegion", name);
    }

    /** The zone starts as planned. */
    public static Bytes createZone(String name, String region) {
        return ABI.call("createZone", name, region);
    }

    /** Assigns a zone that has no region. */
    public static Bytes setRegion(String zone, String region) {
        return ABI.call("setRegion", zone, region);
    }

    public static Bytes setLive(String zone, boolean isLive) {
        return ABI.call("setLive", zone, isLive);
    }

    public static Bytes setEndpoints(Kind kind, String name, List<String> endpoints) {
        return ABI.call("setEndpoints", kind.code, name, endpoints);
    }

    public static Bytes setRanges(Kind kind, String name, List<Range> ranges) {
        return ABI.call(
                "setRanges",
                kind.code,
                name,
                ranges.stream()
                        .map(range -> List.of(range.network(), range.prefixBits()))
                        .toList());
    }

    public static Bytes offerOwnership(Kind kind, String name, Address to) {
        return ABI.call("offerOwnership", kind.code, name, to);
    }

    public static Bytes acceptOwnership(Kind kind, String name) {
        return ABI.call("acceptOwnership", kind.code, name);
    }

    public static Bytes admit(String zone, String node, Address nodeKey) {
        return ABI.call("admit", zone, node, nodeKey);
    }

    public static Bytes revoke(String zone, Address nodeKey) {
        return ABI.call("revoke", zone, nodeKey);
    }

    /** Changes the node keys that are in service, and renews the attestation. A delegate sends it directly to the registry. */
    public static Bytes attest(String zone, List<Address> added, List<Address> removed) {
        return ABI.call("attest", zone, added, removed);
    }

    /** Lets one more account attest, which receives the call's value. */
    public static Bytes appointAttester(String zone, Address attester) {
        return ABI.call("appointAttester", zone, attester);
    }

    /** Returns the zone whose owner must send this call, or empty if the call needs another role. */
    public static Optional<String> ownedZone(Bytes call) {
        Stream<AbiValues> ofNodes = Stream.of("admit", "revoke", "appointAttester")
                .flatMap(name -> ABI.arguments(name, call).stream())
                .map(arguments -> arguments.get("zone"));
        Stream<AbiValues> ofEntries = Stream.of("setEndpoints", "offerOwnership")
                .flatMap(name -> ABI.arguments(name, call).stream())
                .filter(arguments -> arguments.get("kind").asInt() == Kind.ZONE.code)
                .map(arguments -> arguments.get("name"));
        return Stream.concat(ofNodes, ofEntries).map(AbiValues::asText).findFirst();
    }
}
