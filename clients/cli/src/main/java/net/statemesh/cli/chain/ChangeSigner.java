// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.client.ChainClient;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.StakeCalls;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code chain change-signer}. The new signer gets the validator's whole weight at once, so the command fails unless
 * the node at {@code --rpc} has its key.
 */
final class ChangeSigner extends ContractCommand {
    @Parameters(index = "0", paramLabel = "ID", description = "ID of the validator.")
    private String validator = "";

    @Option(
            names = "--signer",
            required = true,
            paramLabel = "ADDRESS",
            description = "The new signer. The node at --rpc must run with its key.")
    private String signer = "";

    @Option(
            names = "--proof",
            required = true,
            paramLabel = "HEX",
            description = "Output of 'chain keys prove' for --signer.")
    private String proof = "";

    ChangeSigner(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        long id = StakeCommands.validatorId(validator);
        Address next = ShowAccount.parse(signer);
        Bytes possession = Stake.proof(proof);
        Sender owner = sender();
        requireKey(owner.state().requireRegistry().node(), next);
        return report(
                owner.call(ContractsV2.STAKING, StakeCalls.changeSigner(id, next, possession)),
                "Validator " + id + " signs as " + next
                        + " from the next epoch on. Keep the old key running until then.");
    }

    private static void requireKey(ChainClient node, Address next) {
        JsonNode status = node.call("statemesh_status");
        if (Stream.of("validator", "nextValidator")
                .noneMatch(field -> status.path(field).asText().equals(next.toString()))) {
            throw new StateMeshException(
                    ChainErrors.REFUSED,
                    "The node at '" + node.url() + "' does not have the key of --signer " + next + ".",
                    List.of("a signer that does not run can halt the chain"),
                    List.of(
                            "set nextValidatorKey in the validator's configuration, restart it, and pass its URL with --rpc"));
        }
    }
}
