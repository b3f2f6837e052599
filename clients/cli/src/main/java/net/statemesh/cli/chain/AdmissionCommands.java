// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.Admission;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.Tower;
import net.statemesh.evm.type.Address;
import picocli.CommandLine.Parameters;

/** {@code chain zones admit}, {@code revoke} and {@code delegate}. */
final class AdmissionCommands {
    private AdmissionCommands() {}

    /** Includes the towers from version 1 of the contracts, whose names the registry does not know. */
    private static List<Address> admittedKeys(ChainState chain, String zone, String node) {
        Stream<Address> ofTowers = chain.towers().towersIn(zone).stream()
                .filter(tower -> tower.node().equals(node) && chain.registry().standingOf(tower) != Admission.REVOKED)
                .map(Tower::nodeKey);
        return Stream.concat(chain.registry().nodeKeyOf(zone, node).stream(), ofTowers)
                .distinct()
                .toList();
    }

    static final class Admit extends ContractCommand {
        @Parameters(index = "0", paramLabel = "ZONE", description = "Name of the zone.")
        private String zone = "";

        @Parameters(index = "1", paramLabel = "NODE", description = "Name of the node.")
        private String node = "";

        @Parameters(
                index = "2",
                paramLabel = "NODE_KEY",
                description = "Address of the node's key, as 'node join' or the Tower Service reports it.")
        private String nodeKey = "";

        Admit(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            Address admitted = ShowAccount.parse(nodeKey);
            Sender owner = sender();
            for (Address other : admittedKeys(owner.state(), zone, node)) {
                if (!other.equals(admitted)) {
                    throw new StateMeshException(
                            ChainErrors.REFUSED,
                            "The zone " + zone + " has already admitted another key as " + node + ".",
                            "choose another name, or revoke that key first: statemesh chain zones revoke " + zone + " "
                                    + other);
                }
            }
            return report(
                    owner.callRegistry(List.of(RegistryCalls.admit(zone, node, admitted))),
                    "Admitted " + node + " to the zone " + zone + ".");
        }
    }

    static final class Revoke extends ContractCommand {
        @Parameters(index = "0", paramLabel = "ZONE", description = "Name of the zone.")
        private String zone = "";

        @Parameters(index = "1", paramLabel = "NODE", description = "Name of the node, or the address of its key.")
        private String node = "";

        Revoke(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            Sender owner = sender();
            List<Address> keys = node.matches("0x\\p{XDigit}{40}")
                    ? List.of(Address.ofHex(node))
                    : admittedKeys(owner.state(), zone, node);
            if (keys.size() != 1) {
                throw new StateMeshException(
                        ChainErrors.NOT_FOUND,
                        "The zone " + zone + " has " + keys.size() + " admitted nodes named '" + node + "'.",
                        keys.stream().map(Address::toString).toList(),
                        List.of("check the name, or pass the address of the node's key"));
            }
            return report(
                    owner.callRegistry(List.of(RegistryCalls.revoke(zone, keys.getFirst()))),
                    "Revoked the node key " + keys.getFirst()
                            + ". Its tower earns nothing more, and the next election jails it.");
        }
    }

    static final class Delegate extends ContractCommand {
        @Parameters(index = "0", paramLabel = "ZONE", description = "Name of the zone.")
        private String zone = "";

        @Parameters(
                index = "1",
                paramLabel = "ADDRESS",
                description = "Account that may admit and revoke the zone's nodes and set its endpoints, or 'none'.")
        private String delegate = "";

        Delegate(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            Address account = delegate.equals("none") ? Address.ZERO : ShowAccount.parse(delegate);
            Sender owner = sender();
            new ZoneDelegation(owner.address(), zone).delegateTo(owner, account);
            return report(
                    JsonNodeFactory.instance.objectNode().put("zone", zone).put("delegate", account.toString()),
                    "The zone " + zone
                            + (account.equals(Address.ZERO)
                                    ? " has no delegate."
                                    : " has the delegate " + account + "."));
        }
    }
}
