// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.relay;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Gateway;
import net.statemesh.bridge.route.Policy;
import net.statemesh.bridge.route.Quorum;
import net.statemesh.bridge.route.Transfer;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Call;

/** Works out what a transfer is waiting for. It sends nothing. */
public record Delivery(Bridge bridge, Attesters attesters) {
    /** The stages of a transfer, in their usual order. */
    public enum Stage {
        UNKNOWN,
        FINALITY,
        PAUSED,
        SIGNATURES,
        DELAYED,
        CAPPED,
        BLOCKED,
        READY,
        COMPLETE
    }

    /**
     * A stage with its explanation.
     *
     * @param call what anyone can send to the target chain when the stage is {@code READY}. For a large transfer,
     *     the first call only starts the delay.
     */
    public record State(Stage stage, String reason, Optional<Call> call) {
        State(Stage stage, String reason) {
            this(stage, reason, Optional.empty());
        }
    }

    public State inspect(TransferId id) {
        Gateway source = bridge.source(id.direction());
        Gateway target = bridge.target(id.direction());
        if (target.nextIncomplete(id.number()) != id.number()) {
            return new State(Stage.COMPLETE, "paid on chain " + target.end().chainId() + " and complete");
        }
        if (id.number() >= source.finalized().sentCount()) {
            return id.number() >= source.sentCount()
                    ? new State(
                            Stage.UNKNOWN, "not found on chain " + source.end().chainId())
                    : new State(
                            Stage.FINALITY, "waiting for chain " + source.end().chainId() + " to finalize its block");
        }
        return inspectFinal(id);
    }

    /** Inspects a transfer that is known to be final and unpaid. */
    State inspectFinal(TransferId id) {
        Gateway target = bridge.target(id.direction());
        Gateway.Status status = target.status();
        if (status.paused()) {
            return new State(Stage.PAUSED, "waiting because a guardian has paused the bridge");
        }
        Set<Address> members = bridge.route().policy().attesters().stream()
                .map(Policy.Member::address)
                .collect(Collectors.toSet());
        Map<Transfer, Quorum> versions = new HashMap<>();
        attesters.collect(id, attestation -> {
            if (attestation.transfer().id() != id.number()
                    || attestation.transfer().amountMicros() < 0) {
                return false;
            }
            Quorum quorum = versions.computeIfAbsent(
                    attestation.transfer(),
                    transfer -> new Quorum(bridge.route().digest(id.direction(), transfer), members::contains));
            quorum.add(attestation.signature());
            return quorum.size() >= status.threshold();
        });
        return versions.entrySet().stream()
                .filter(version -> version.getValue().size() >= status.threshold())
                .findFirst()
                .map(version -> signed(target, status, version.getKey(), version.getValue()))
                .orElseGet(() -> new State(
                        Stage.SIGNATURES,
                        "waiting for attesters: "
                                + versions.values().stream()
                                        .mapToInt(Quorum::size)
                                        .max()
                                        .orElse(0) + " of " + status.threshold() + " signatures"));
    }

    private static State signed(Gateway target, Gateway.Status status, Transfer transfer, Quorum quorum) {
        Call call = target.complete(transfer, quorum.packed(status.threshold()));
        try {
            target.chain().simulate(Address.ZERO, call);
            return new State(Stage.READY, "signed, and waiting for a relayer", Optional.of(call));
        } catch (StateMeshException e) {
            if (!e.code().equals(PaymentErrors.REVERTED)) {
                throw e;
            }
            if (target.nextIncomplete(transfer.id()) != transfer.id()) {
                return new State(Stage.COMPLETE, "paid on chain " + target.end().chainId() + " and complete");
            }
            long readyAt = target.readyAt(transfer);
            if (readyAt > target.chain().block().timeSeconds()) {
                return new State(
                        Stage.DELAYED,
                        "waiting until " + Instant.ofEpochSecond(readyAt) + ", because it is a large transfer");
            }
            if (transfer.amountMicros() > Math.min(status.hourlyLeftMicros(), status.dailyLeftMicros())) {
                return new State(
                        Stage.CAPPED,
                        "waiting until the " + (transfer.amountMicros() > status.dailyLeftMicros() ? "daily" : "hourly")
                                + " cap allows it");
            }
            return new State(
                    Stage.BLOCKED,
                    "waiting because the payment fails, for example due to the token's blacklist (" + e.sentence()
                            + ")");
        }
    }
}
