// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.folder;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The chain that runs beside a zone on this machine; kept in chain.json, which commands read, too.
 *
 * @param rpc JSON-RPC of the first validator; in a zone that uses another zone's chain, that chain's; otherwise empty
 * @param elections whether the zone's nodes build Time Towers, by which the chain elects them
 */
public record ChainRecord(String rpc, List<ValidatorRecord> validators, Boolean elections) {
    public ChainRecord {
        validators = List.copyOf(validators);
        elections = Objects.requireNonNullElse(elections, false); // version 1 had none
    }

    /** One without elections. */
    public ChainRecord(String rpc, List<ValidatorRecord> validators) {
        this(rpc, validators, false);
    }

    /** One of them, with its ports on loopback. */
    public record ValidatorRecord(String name, int rpcPort, int gossipPort, int statusPort) {}

    public static ChainRecord of(List<ValidatorRecord> validators) {
        return new ChainRecord(
                validators.isEmpty()
                        ? ""
                        : "http://127.0.0.1:" + validators.getFirst().rpcPort(),
                validators);
    }

    public ChainRecord withElections(boolean wanted) {
        return new ChainRecord(rpc, validators, wanted);
    }

    /** The JSON-RPC of all validators, for whoever reaches this machine at that address. */
    public List<String> rpcAt(String address) {
        if (validators.isEmpty() && !rpc.isEmpty()) {
            return List.of(rpc);
        }
        return validators.stream()
                .map(each -> "http://" + address + ":" + each.rpcPort())
                .toList();
    }

    /** Empty for a zone that was last started before zones had chains. */
    public static Optional<ChainRecord> in(ZoneFolder folder) throws IOException {
        return JsonFile.read(folder.chainJson(), ChainRecord.class);
    }
}
