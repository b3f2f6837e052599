// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.relay;

import java.util.HashSet;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Gateway;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Transactor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes the transfers of one direction, on one thread. It reads what is unpaid from the target chain, so it
 * recovers from crashes and reorganizations.
 */
public final class Relayer {
    private static final Logger LOG = LoggerFactory.getLogger(Relayer.class);
    private static final long RETRY_SECONDS = 15;
    private static final int MAX_POSTPONED = 100_000;

    private final Delivery delivery;
    private final Direction direction;
    private final Transactor account;
    private final Set<Long> postponed = new HashSet<>();
    private long retryAt;
    /** The transfers below this ID were paid in finalized blocks, so the target is not asked about them again. */
    private long settled;

    public Relayer(Delivery delivery, Direction direction, Transactor account) {
        this.delivery = delivery;
        this.direction = direction;
        this.account = account;
    }

    public void relayAll() {
        Gateway target = delivery.bridge().target(direction);
        long count = delivery.bridge().source(direction).finalized().sentCount();
        if (count <= settled) {
            return;
        }
        if (!postponed.isEmpty() && target.chain().block().timeSeconds() >= retryAt) {
            postponed.clear();
        }
        for (long number = next(target, settled); number < count; number = next(target, number + 1)) {
            TransferId id = new TransferId(direction, number);
            Delivery.State state = delivery.inspectFinal(id);
            switch (state.stage()) {
                case READY -> send(id, state.call().orElseThrow());
                case DELAYED, CAPPED, BLOCKED -> postpone(number);
                case COMPLETE -> {}
                case UNKNOWN, FINALITY, PAUSED, SIGNATURES -> {
                    // Attesters sign in order, so later transfers are waiting too.
                    return;
                }
            }
        }
        Gateway finalized = target.finalized();
        if (settled > 0 || finalized.chain().hasCode(target.end().gateway())) {
            settled = finalized.nextIncomplete(settled);
        }
    }

    private long next(Gateway target, long from) {
        long number = target.nextIncomplete(from);
        while (postponed.contains(number)) {
            number = postponed.contains(number + 1) ? number + 1 : target.nextIncomplete(number + 1);
        }
        return number;
    }

    private void send(TransferId id, Call call) {
        try {
            LOG.info(
                    "Relayed {} in {}",
                    id,
                    account.send(call).path("transactionHash").asText());
        } catch (StateMeshException e) {
            if (!e.code().equals(PaymentErrors.REVERTED)) {
                throw e;
            }
            postpone(id.number());
        }
    }

    private void postpone(long number) {
        if (postponed.isEmpty()) {
            retryAt = account.chain().block().timeSeconds() + RETRY_SECONDS;
        }
        if (postponed.size() < MAX_POSTPONED) {
            postponed.add(number);
        }
    }
}
