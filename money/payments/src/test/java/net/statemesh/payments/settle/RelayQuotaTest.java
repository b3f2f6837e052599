// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.RelayedCall.Kind;
import org.junit.jupiter.api.Test;

class RelayQuotaTest {
    private static final long DOLLAR = 1_000_000;
    private static final Address CUSTOMER = Address.of(Word.of(1_000_000));

    private final RelayQuota quota = new RelayQuota();

    @Test
    void manySmallWalletsLeaveTheRelayToThoseWithMoneyAtStake() {
        assertThat(flood(10_000, 1)).isEqualTo(1000);
        assertThat(admitted(Kind.DEPOSIT, 5 * DOLLAR, 1)).isEqualTo(5 + RelayQuota.OWN_REQUESTS_PER_DAY);
    }

    @Test
    void aRichPartyCannotUseUpAnotherWalletsRequests() {
        flood(1_000_000 * DOLLAR, 1);

        assertThat(admitted(Kind.CLAIM, DOLLAR, 1)).isEqualTo(RelayQuota.OWN_REQUESTS_PER_DAY);
        assertThat(admitted(Kind.WITHDRAWAL_REQUEST, DOLLAR, 1)).isEqualTo(RelayQuota.OWN_REQUESTS_PER_DAY);
        assertThat(admitted(Kind.LIMIT, DOLLAR - 1, 1)).isZero();

        flood(1_000_000 * DOLLAR, 23);
        assertThat(admitted(Kind.CLAIM, DOLLAR, 23)).isZero();
        flood(1_000_000 * DOLLAR, 24);
        assertThat(admitted(Kind.CLAIM, DOLLAR, 24)).isEqualTo(RelayQuota.OWN_REQUESTS_PER_DAY);
    }

    /** Returns how many of the requests of 200 wallets are admitted. */
    private long flood(long stakeMicros, long hour) {
        return IntStream.range(0, 4000)
                .filter(i -> quota.take(Address.of(Word.of(i % 200)), Kind.DEPOSIT, stakeMicros, hour)
                        .isEmpty())
                .count();
    }

    private long admitted(Kind kind, long stakeMicros, long hour) {
        return IntStream.range(0, 10)
                .filter(_ -> quota.take(CUSTOMER, kind, stakeMicros, hour).isEmpty())
                .count();
    }
}
