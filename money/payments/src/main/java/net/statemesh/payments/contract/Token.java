// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import java.math.BigInteger;
import java.util.List;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.Artifact;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Contract;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.evm.TypedData;
import net.statemesh.payments.evm.TypedMessage;

/** An ERC-20 token. Amounts are in its own units. */
public record Token(Contract contract) {
    private static final Artifact STABLECOIN = Artifact.load(Token.class, "Stablecoin");
    private static final String AUTHORIZATION =
            "ReceiveWithAuthorization(address from,address to,uint256 value,uint256 validAfter,uint256 validBefore,bytes32 nonce)";
    private static final int FIRST_RECOVERY_ID = 27;

    /** An EIP-3009 signature. */
    public record Authorization(int v, Word r, Word s) {}

    public Token(Chain chain, Address address) {
        this(new Contract(chain, address, STABLECOIN));
    }

    /** The deployment of a {@code Stablecoin}, whose installer receives the unbacked supply. */
    public static Call creation(String name, String symbol, Address installer, long unbackedMicros) {
        return STABLECOIN.creation("(string,string,address,uint256)", name, symbol, installer, unbackedMicros);
    }

    public BigInteger balance(Address wallet) {
        return contract.view("balanceOf", wallet).asWord().toBigInteger();
    }

    public void allow(Transactor owner, Address spender, BigInteger amount) {
        approvals(owner.address(), spender, amount).forEach(owner::send);
    }

    /** The calls that raise an allowance if it is too low. Tokens such as USDT require a reset to zero first. */
    public List<Call> approvals(Address owner, Address spender, BigInteger amount) {
        BigInteger allowed = contract.view("allowance", owner, spender).asWord().toBigInteger();
        if (allowed.compareTo(amount) >= 0) {
            return List.of();
        }
        Call approve = contract.call("approve", spender, amount);
        return allowed.signum() > 0 ? List.of(contract.call("approve", spender, 0), approve) : List.of(approve);
    }

    /** Lets a contract take an amount of a {@code Stablecoin} once. */
    public Authorization authorize(SigningKey owner, Address receiver, long micros, long deadline, Word nonce) {
        SigningKey.Signature signature = owner.sign(authorization(owner.address(), receiver, micros, deadline, nonce)
                .digest());
        return new Authorization(FIRST_RECOVERY_ID + signature.yParity(), signature.r(), signature.s());
    }

    public TypedMessage authorization(Address owner, Address receiver, long micros, long deadline, Word nonce) {
        return authorization(owner, receiver, micros, 0, deadline, nonce);
    }

    TypedMessage authorization(
            Address owner, Address receiver, long micros, long validAfter, long deadline, Word nonce) {
        return new TypedMessage(
                new TypedData(contract.view("name").asText(), contract.chain().id(), contract.address()),
                AUTHORIZATION,
                List.of(
                        owner.toWord(),
                        receiver.toWord(),
                        Word.of(micros),
                        Word.of(validAfter),
                        Word.of(deadline),
                        nonce));
    }
}
