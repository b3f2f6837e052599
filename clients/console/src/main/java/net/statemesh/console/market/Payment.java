// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import net.statemesh.api.price.Amounts;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.HourlyLimits;
import net.statemesh.payments.contract.WalletCalls;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.UnsignedCall;

/**
 * A request that moves money. The browser sends it twice: first without a signature, which returns the message to sign
 * and its deadline, and then with both. The server keeps nothing in between. Claims and bridge deposits take only one
 * request.
 */
record Payment(String kind, Address wallet, String amount, String hourlyLimit, Optional<Signed> signed) {
    record Signed(long deadline, Bytes signature) {}

    static Payment of(JsonNode body) {
        return new Payment(
                body.path("kind").asText(),
                Fields.address("wallet", body.path("wallet").asText()),
                body.path("amount").asText(),
                body.path("hourlyLimit").asText(),
                body.has("signature") ? Optional.of(signed(body)) : Optional.empty());
    }

    long micros() {
        return Amounts.parsePositive("amount", amount);
    }

    /** The browser states the first limit, so that both of its requests describe the same message. */
    long firstLimitMicros() {
        return hourlyLimit.isEmpty() ? HourlyLimits.byDefault(micros(), 0) : Amounts.parse("hourlyLimit", hourlyLimit);
    }

    long deadline(Chain chain) {
        return deadline(() -> WalletCalls.nextDeadline(chain));
    }

    long deadline(Supplier<Long> next) {
        return signed.map(Signed::deadline).orElseGet(next);
    }

    /** Returns the message to sign, or sends the signed call and returns its transaction. */
    ObjectNode signOrSend(UnsignedCall call, long deadline, Function<Call, Word> sender) {
        return signed.map(given -> Json.object()
                        .put(
                                "transaction",
                                sender.apply(call.with(given.signature())).toString()))
                .orElseGet(() -> Json.object()
                        .put("deadline", deadline)
                        .set("message", call.message().toJson()));
    }

    private static Signed signed(JsonNode body) {
        String signature = body.path("signature").asText();
        String deadline = body.path("deadline").asText();
        if (!signature.matches("0x\\p{XDigit}{130}")) {
            throw Fields.invalid("signature", signature, "it must be 0x and 130 hexadecimal digits");
        }
        if (!deadline.matches("[0-9]{1,12}")) {
            throw Fields.invalid("deadline", deadline, "it must be the number that came with the message");
        }
        return new Signed(Long.parseLong(deadline), Bytes.ofHex(signature));
    }
}
