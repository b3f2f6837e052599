// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.contracts.Signatures;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.evm.TypedData;

/** What a quorum of attesters approves and a guardian then carries out on both chains. */
public enum Decision {
    RESUME,
    /** Installs the policy of the route file. */
    RECONFIGURE;

    /** One attester's signatures for both ends. A pause or another decision voids them. */
    public record Approval(List<Bytes> signatures) {}

    public Approval approve(Bridge bridge, SigningKey attester) {
        if (bridge.ends().stream().noneMatch(gateway -> isAttester(gateway, attester.address()))) {
            throw PaymentErrors.error(
                    BridgeErrors.NO_QUORUM, attester.address() + " is not a current attester.", "--key FILE");
        }
        return new Approval(bridge.ends().stream()
                .map(gateway -> Signatures.ofDigest(
                        attester, digest(gateway, bridge.route().policy())))
                .toList());
    }

    /** Skips an end that needs no change, so that it can be run again after a failure. */
    public void execute(Bridge bridge, SigningKey guardian, List<Approval> approvals) {
        Policy policy = bridge.route().policy();
        Map<Gateway, Call> calls = new LinkedHashMap<>();
        for (Gateway gateway : bridge.ends()) {
            Gateway.Status status = gateway.status();
            if (this == RESUME ? !status.paused() : status.policyHash().equals(policy.hash())) {
                continue;
            }
            Quorum quorum = new Quorum(digest(gateway, policy), signer -> isAttester(gateway, signer));
            approvals.forEach(approval -> approval.signatures().forEach(quorum::add));
            if (quorum.size() < status.threshold()) {
                throw PaymentErrors.error(
                        BridgeErrors.NO_QUORUM,
                        "Chain " + gateway.end().chainId() + " needs " + status.threshold() + " approvals, but only "
                                + quorum.size() + " are valid.",
                        "collect new ones with statemesh bridge approve; every pause and decision voids earlier approvals");
            }
            Bytes signatures = quorum.packed(status.threshold());
            calls.put(
                    gateway,
                    this == RESUME
                            ? gateway.contract().call("resume", signatures)
                            : gateway.contract().call("reconfigure", policy.struct(), signatures));
        }
        calls.forEach(
                (gateway, call) -> Transactor.shared(gateway.chain(), guardian).send(call));
    }

    private static boolean isAttester(Gateway gateway, Address account) {
        return gateway.contract().view("isAttester", account).asBoolean();
    }

    private Word digest(Gateway gateway, Policy policy) {
        Word nonce = gateway.contract().view("nonce").asWord();
        TypedData domain = gateway.end().domain();
        return this == RESUME
                ? domain.digest("Resume(uint256 nonce)", nonce)
                : domain.digest("Reconfigure(bytes32 policyHash,uint256 nonce)", policy.hash(), nonce);
    }
}
