// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** Reads {@link ContractsV2#STAKING} in one state of the chain. */
public final class StakeViews {
    /** This many requests cost about 10 million gas, a tenth of the default limit. */
    private static final int PAGE = 4_000;

    private final UnaryOperator<Bytes> contract;

    /** Takes a function from a call's input to its output, which must always read the same block. */
    public StakeViews(UnaryOperator<Bytes> contract) {
        this.contract = contract;
    }

    /** An account's stake and rewards with one validator. */
    public record Delegation(Word stakedWei, Word rewardsWei) {}

    /**
     * Stake that was undelegated and not withdrawn yet.
     *
     * @param time the end of the withdrawal delay
     * @param isHeld whether it also has to wait for further epochs
     */
    public record Withdrawal(long request, long validator, Word amountWei, Instant time, boolean isHeld) {}

    /** The id of the validator that this key signs for, or 0. */
    public long validatorOf(Address signer) {
        return view("signers", signer).get("id").asLong();
    }

    /** The call reverts for an unknown validator. */
    public Address ownerOf(long validator) {
        return view("validatorInfo", validator).only().get("owner").asAddress();
    }

    public Delegation delegationOf(long validator, Address owner) {
        AbiValues out = view("delegationOf", validator, owner);
        return new Delegation(out.get("staked").asWord(), out.get("rewards").asWord());
    }

    /** An account's open withdrawals, oldest first. */
    public List<Withdrawal> withdrawalsOf(Address owner) {
        long count = view("withdrawalCount").only().asLong();
        List<Withdrawal> open = new ArrayList<>();
        for (long from = 1; from <= count; from += PAGE) {
            view("withdrawalsOf", owner, from, Math.min(PAGE, count - from + 1))
                    .only()
                    .items()
                    .forEach(request -> open.add(withdrawal(request.asLong())));
        }
        return open;
    }

    private Withdrawal withdrawal(long request) {
        AbiValues out = view("withdrawals", request);
        return new Withdrawal(
                request,
                out.get("id").asLong(),
                out.get("amount").asWord(),
                Instant.ofEpochSecond(out.get("time").asLong()),
                view("isHeld", request).only().asBoolean());
    }

    private AbiValues view(String function, Object... arguments) {
        return StakeCalls.ABI.view(contract, function, arguments);
    }
}
