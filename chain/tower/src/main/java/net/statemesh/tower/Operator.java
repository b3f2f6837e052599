// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.client.MissingAdmission;
import net.statemesh.client.Submission;
import net.statemesh.client.Submission.Fees;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerCalls;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * Holds the keys of one machine's tower and sends its transactions. It is immutable.
 *
 * <p>{@link #offer} uses the nonce of the chain state that prompted it. Offers for the same state therefore exclude
 * each other, even if they are sent after a crash, by a cloned machine or through a lagging node. At most one is
 * executed, and the others cost nothing.
 */
public final class Operator {
    /** The key file, in the tower's folder, of the account that pays and earns. */
    public static final String OPERATOR_KEY = "operator.key";

    /** The key file, in the tower's folder, that identifies the machine to the zone. */
    public static final String NODE_KEY = "node.key";

    /** Covers the longest names, and a proof over the longest discriminant. Unused gas costs nothing. */
    private static final long GAS_LIMIT = 1_500_000;

    private static final Duration STUCK_AFTER = Duration.ofSeconds(5);

    /**
     * The share of the maximum fee that is offered as a tip. The tip rises with the fee, because a replacement must
     * raise both.
     */
    enum Bid {
        USUAL(1),
        /** Gets priority in full blocks, and replaces a transaction that is stuck below the base fee. */
        URGENT(100);

        private final int tipPercent;

        Bid(int tipPercent) {
            this.tipPercent = tipPercent;
        }

        BigInteger tip(BigInteger maxFee) {
            return maxFee.multiply(BigInteger.valueOf(tipPercent)).divide(BigInteger.valueOf(100));
        }
    }

    private final TowerConfig config;
    private final SigningKey key;
    private final SigningKey nodeKey;

    /** Loads the keys and creates missing ones. */
    public Operator(TowerConfig config) {
        this.config = config;
        key = KeyFile.readOrMake(config.folder().resolve(OPERATOR_KEY));
        nodeKey = KeyFile.readOrMake(config.folder().resolve(NODE_KEY));
    }

    public Address address() {
        return key.address();
    }

    public Address nodeKey() {
        return nodeKey.address();
    }

    /**
     * Returns the account's latest tower, even if deregistered. Throws {@link TowerErrors#OTHER_TOWER} if it is
     * registered for another machine.
     */
    public Optional<Tower> tower(ChainState chain) {
        Optional<Tower> found = chain.towers().towerOf(address());
        found.filter(Tower::stands).ifPresent(this::requireOwn);
        return found;
    }

    private void requireOwn(Tower tower) {
        if (!tower.nodeKey().equals(nodeKey())
                || !tower.zone().equals(config.zone())
                || !tower.node().equals(config.node())) {
            throw new StateMeshException(
                    TowerErrors.OTHER_TOWER,
                    "The account " + address() + " has a tower for another machine, and a key can have only one tower.",
                    List.of(
                            "on the chain: " + tower.node() + " in " + tower.zone() + ", node key " + tower.nodeKey(),
                            "here: " + config.node() + " in " + config.zone() + ", node key " + nodeKey()),
                    List.of(
                            "use a separate operator key for this machine",
                            "or move the tower here: copy both keys, and use the same zone and node names"));
        }
    }

    /** Registers a new tower unless one is registered, and waits until that is final. */
    public void register(ChainState chain) {
        if (tower(chain).filter(Tower::stands).isEmpty()) {
            transact(chain, registration(chain), bondWei(chain));
        }
    }

    /** Throws if the chain would reject {@link #register}. It sends nothing. */
    public void checkRegistration(ChainState chain) {
        if (tower(chain).filter(Tower::stands).isEmpty()) {
            chain.tryOut(address(), bondWei(chain), registration(chain));
        }
    }

    /** Deregisters the tower, if any, and waits until that is final. Its service must be stopped first. */
    public void leave(ChainState chain) {
        if (tower(chain).filter(Tower::stands).isPresent()) {
            transact(chain, TowerCalls.deregister(), Word.ZERO);
        }
    }

    /** Returns the balance that {@link #register} needs: the minimum balance, the bond and the maximum gas cost. */
    public static BigInteger neededWei(ChainState chain) {
        BigInteger gas = Fees.current(chain.node()::call, GAS_LIMIT).maxCostWei();
        return chain.towers()
                .rules()
                .minBalanceWei()
                .toBigInteger()
                .add(bondWei(chain).toBigInteger())
                .add(gas);
    }

    /** Returns the steps that remain before the node may build its tower, or empty if it is admitted. */
    public Optional<String> missingAdmission(ChainState chain) {
        return tower(chain)
                .filter(Tower::stands)
                .map(tower -> MissingAdmission.of(chain, tower))
                .orElseGet(() -> missingForRegistration(chain))
                .map(missing -> String.join("; ", missing.steps()));
    }

    private Optional<MissingAdmission> missingForRegistration(ChainState chain) {
        return MissingAdmission.of(chain, config.zone(), config.node(), nodeKey(), address());
    }

    /** Version 1 of the contract takes no bond. */
    static Word bondWei(ChainState chain) {
        return chain.hasRegistry() ? chain.towers().rules().minBalanceWei() : Word.ZERO;
    }

    Bytes registration(ChainState chain) {
        BigInteger needed = neededWei(chain);
        BigInteger balance = chain.balanceWei(address());
        if (balance.compareTo(needed) < 0) {
            throw new StateMeshException(
                    TowerErrors.BALANCE_TOO_LOW,
                    "The account " + address() + " has " + Amounts.text(balance) + "; a tower begins with "
                            + Amounts.text(needed) + ".",
                    "send it " + Amounts.text(needed.subtract(balance)) + " or more");
        }
        missingForRegistration(chain).ifPresent(missing -> {
            throw missing.toException();
        });
        return TowerCalls.register(chain.chainId(), address(), config.zone(), config.node(), nodeKey);
    }

    /** Sends a transaction without waiting for its receipt. Repeating it for the same state is safe. */
    void offer(ChainState chain, Bytes input, Word valueWei, Bid bid) {
        try {
            send(chain, input, valueWei, bid);
        } catch (StateMeshException e) {
            // These errors mean that a transaction already has this nonce.
            if (Stream.of("already known", "replacement transaction underpriced", "nonce too low")
                    .noneMatch(e.sentence()::contains)) {
                throw e;
            }
        }
    }

    /**
     * Sends a transaction with a fresh nonce after the pending ones, or replaces a stuck one, and waits for its
     * receipt.
     */
    private void transact(ChainState chain, Bytes input, Word valueWei) {
        Bid bid = chain.node().awaitNonePending(address(), STUCK_AFTER) ? Bid.USUAL : Bid.URGENT;
        String hash = send(ChainState.at(chain.node()), input, valueWei, bid);
        if (!chain.node().awaitReceipt(hash).path("status").asText().equals("0x1")) {
            throw new StateMeshException(
                    ChainClientErrors.REFUSED,
                    "The chain rejected the transaction, because its state changed in the meantime.",
                    List.of(hash),
                    List.of("try it again"));
        }
    }

    private String send(ChainState chain, Bytes input, Word valueWei, Bid bid) {
        long nonce = chain.nonce(address());
        chain.tryOut(address(), valueWei, input); // Simulate first, because a reverted transaction costs gas.
        Optional<Address> to = Optional.of(SystemContracts.TIME_TOWERS.address());
        Submission submission = new Submission(chain.node()::call, key, to, valueWei.toBigInteger(), input);
        Fees fees = Fees.current(submission.node(), GAS_LIMIT);
        return submission.send(submission.sign(chain.chainId(), nonce, fees.withTip(bid.tip(fees.maxFeeWei()))));
    }
}
