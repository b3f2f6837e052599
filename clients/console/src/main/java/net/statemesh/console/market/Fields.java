// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import java.util.function.Function;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Hex;

/** Parses the values in requests. */
final class Fields {
    private static final int MAX_SHOWN_CHARACTERS = 80;

    private Fields() {}

    static Address address(String field, String text) {
        return parse(field, text, Hex::address);
    }

    static Word hash(String field, String text) {
        return parse(field, text, Hex::word);
    }

    static StateMeshException invalid(String field, String text, String rule) {
        String shown = text.substring(0, Math.min(text.length(), MAX_SHOWN_CHARACTERS));
        return PaymentErrors.error(PaymentErrors.INVALID, "The " + field + " is '" + shown + "', but " + rule + ".");
    }

    private static <T> T parse(String field, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw invalid(field, text, String.valueOf(e.getMessage()));
        }
    }
}
