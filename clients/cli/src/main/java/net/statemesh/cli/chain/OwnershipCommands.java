// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.RegistryEntry.Kind;
import net.statemesh.contracts.TowerCalls;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Transfers of regions, zones and towers. The recipient has to accept, so a mistyped address loses nothing. */
final class OwnershipCommands {
    private OwnershipCommands() {}

    private static ObjectNode callForTower(Address operator, Bytes input, Sender sender) {
        TowerView.require(operator, sender.state());
        return sender.call(ContractsV2.TIME_TOWERS, input);
    }

    static final class AcceptEntry extends ContractCommand {
        private final Kind kind;

        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the region or zone.")
        private String name = "";

        AcceptEntry(Session session, Kind kind) {
            super(session);
            this.kind = kind;
        }

        @Override
        public Integer call() {
            return report(
                    sender().call(ContractsV2.REGISTRY, RegistryCalls.acceptOwnership(kind, name)),
                    "You now own the " + ListEntries.noun(kind) + " " + name + ".");
        }
    }

    static final class OfferTower extends ContractCommand {
        @Parameters(index = "0", paramLabel = "OPERATOR", description = "Address of the tower's operator.")
        private String operator = "";

        @Parameters(
                index = "1",
                paramLabel = "OWNER",
                description = "Account that is to receive the rewards and the bond.")
        private String owner = "";

        OfferTower(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            Address tower = ShowAccount.parse(operator);
            return report(
                    callForTower(tower, TowerCalls.offerTower(tower, ShowAccount.parse(owner)), sender()),
                    "The new owner completes the transfer with: statemesh chain tower accept " + tower);
        }
    }

    static final class AcceptTower extends ContractCommand {
        @Parameters(index = "0", paramLabel = "OPERATOR", description = "Address of the tower's operator.")
        private String operator = "";

        AcceptTower(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            Address tower = ShowAccount.parse(operator);
            return report(
                    callForTower(tower, TowerCalls.acceptTower(tower), sender()),
                    "You now receive the rewards of the tower of " + tower + ", and own its bond.");
        }
    }

    static final class RetireTower extends ContractCommand {
        @Parameters(index = "0", paramLabel = "OPERATOR", description = "Address of the tower's operator.")
        private String operator = "";

        @Mixin
        private final Confirmation confirmation = new Confirmation();

        RetireTower(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            Address tower = ShowAccount.parse(operator);
            if (!confirmation.given(session, "Deregister the tower of " + tower + "? Its height is lost.")) {
                return 0;
            }
            return report(
                    callForTower(tower, TowerCalls.retire(tower), sender()),
                    "Deregistered the tower, and paid its bond to you.");
        }
    }
}
