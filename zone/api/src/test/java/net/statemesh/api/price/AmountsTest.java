// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.price;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AmountsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "1,50",
                "1,500.00",
                "-1",
                "0.0000001",
                "1e3",
                "",
                ".",
                "1 000",
                "NaN",
                "\u0661",
                "0",
                "99999999999999999999"
            })
    void ambiguousAmountsAreRejectedByName(String text) {
        assertThatThrownBy(() -> Amounts.parsePositive("AMOUNT", text))
                .isInstanceOf(StateMeshException.class)
                .hasMessageStartingWith("AMOUNT '" + text + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"$0.00", "$0.000001", "$1.50", "$100.00", "$999999999.999999"})
    void printedAmountsParseExactly(String text) {
        assertThat(Amounts.format(Amounts.parse("AMOUNT", text))).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cpu",
                "cpu=",
                "ram=1",
                "internet=1",
                "cpu=1 cpu=2",
                "cpu=1001",
                "cpu=1,memory=2",
                "cpu=0.0000000001"
            })
    void malformedPricesAreRejectedAndAreNoOffer(String text) {
        assertThatThrownBy(() -> Prices.parse("price", text)).isInstanceOf(StateMeshException.class);
        assertThat(Prices.offeredBy(Map.of(Prices.ANNOTATION, text))).isEqualTo(Prices.NONE);
    }

    @Test
    void remainingTimeIsRoundedDown() {
        assertThat(Stream.of(9L, 19L, 479L, 480L, Long.MAX_VALUE).map(balance -> Amounts.lasts(balance, 10)))
                .containsExactly("less than an hour", "1 hour", "47 hours", "2 days", "more than a year");
    }
}
