// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * Encodes the calls of validator owners and delegators to {@link ContractsV2#STAKING}. The contract checks amounts and
 * permissions.
 */
public final class StakeCalls {
    static final Abi ABI = new Abi(ContractsV2.STAKING);

    private StakeCalls() {}

    /** The signer's consent to sign for a validator of this owner on this chain. It is not a secret. */
    public static Bytes possessionProof(long chainId, Address owner, SigningKey signer) {
        return Signatures.ofMessage(
                signer, Abi.digest("(uint256,address,address)", chainId, ContractsV2.STAKING.address(), owner));
    }

    /** The call's value is the sender's own stake. */
    public static Bytes createValidator(Address signer, Bytes possessionProof) {
        return ABI.call("createValidator", signer, possessionProof);
    }

    /** The call's value is the stake. */
    public static Bytes delegate(long validator) {
        return ABI.call("delegate", validator);
    }

    public static Bytes undelegate(long validator, Word amountWei) {
        return ABI.call("undelegate", validator, amountWei);
    }

    public static Bytes withdraw(long request) {
        return ABI.call("withdraw", request);
    }

    public static Bytes claimRewards(long validator) {
        return ABI.call("claimRewards", validator);
    }

    public static Bytes reactivate(long validator) {
        return ABI.call("reactivate", validator);
    }

    public static Bytes changeSigner(long validator, Address signer, Bytes possessionProof) {
        return ABI.call("changeSigner", validator, signer, possessionProof);
    }
}
