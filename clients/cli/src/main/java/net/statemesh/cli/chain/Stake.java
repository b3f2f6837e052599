// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.client.Amounts;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.StakeCalls;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code chain stake}: creates a validator, or adds stake to one. */
final class Stake extends ContractCommand {
    @Parameters(index = "0", paramLabel = "AMOUNT", description = "Amount in MESH.")
    private String amount = "";

    @Option(
            names = "--validator",
            paramLabel = "ID",
            description = "Add the stake to this validator, as its owner or as a delegator.")
    private @Nullable String validator;

    @Option(names = "--signer-key", paramLabel = "FILE", description = "Create a validator that signs with this key.")
    private @Nullable Path signerKey;

    @Option(
            names = "--signer",
            paramLabel = "ADDRESS",
            description = "Create a validator whose signer key is on another machine. It needs --proof.")
    private @Nullable String signer;

    @Option(names = "--proof", paramLabel = "HEX", description = "Output of 'chain keys prove' for --signer.")
    private @Nullable String proof;

    Stake(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        BigInteger wei = StakeCommands.amount(amount);
        if (Stream.of(validator, signerKey, signer).filter(Objects::nonNull).count() != 1
                || (signer == null) != (proof == null)) {
            throw new StateMeshException(
                    ChainErrors.BAD_VALUE,
                    "The options do not name exactly one validator.",
                    "for a new validator: --signer-key FILE, or --signer ADDRESS --proof HEX",
                    "for an existing one: --validator ID");
        }
        if (validator != null) {
            long id = StakeCommands.validatorId(validator);
            return report(
                    sender().call(ContractsV2.STAKING, wei, StakeCalls.delegate(id))
                            .put("validator", id),
                    "Staked " + Amounts.text(wei) + " on validator " + id + ". It earns from the next epoch on.");
        }
        if (signer != null && proof != null) {

            return create(ShowAccount.parse(signer), proof(proof), wei, sender());
        }
        Sender owner = sender();
        SigningKey signing = key.password.unlock(session, Objects.requireNonNull(signerKey));
        return create(
                signing.address(),
                StakeCalls.possessionProof(owner.state().chainId(), owner.address(), signing),
                wei,
                owner);
    }

    static Bytes proof(String text) {
        if (!text.matches("0x\\p{XDigit}{130}")) {
            throw ChainErrors.badValue(
                    "--proof", text, "the 0x and 130 hexadecimal digits that 'chain keys prove' prints");
        }
        return Bytes.ofHex(text);
    }

    private int create(Address signing, Bytes possession, BigInteger wei, Sender owner) {
        ObjectNode result = owner.call(ContractsV2.STAKING, wei, StakeCalls.createValidator(signing, possession));
        long id = owner.state().stakes().validatorOf(signing);
        return report(
                result.put("validator", id).put("signer", signing.toString()),
                "Created validator " + id + " with " + Amounts.text(wei)
                        + ". Once it is elected, it gains voting weight in each epoch in which its node signs.");
    }
}
