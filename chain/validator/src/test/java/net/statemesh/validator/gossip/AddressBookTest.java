// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressBookTest {
    private static final PeerAddress CONFIGURED = new PeerAddress("configured", "one.example", 1);
    private static final PeerAddress LEARNED = new PeerAddress("learned", "two.example", 2);

    private final AddressBook book = new AddressBook(List.of(CONFIGURED));

    /** As stellar/stellar-core#447. */
    @Test
    void hearsayIsCalledEverMoreSeldomAndTheConfiguredAlways() {
        book.learn(LEARNED);
        List<Long> calls = new ArrayList<>();
        for (long now = 0; now < 100_000; now += 500) {
            assertThat(book.due(now)).startsWith(CONFIGURED);
            book.failed(CONFIGURED, now);
            if (book.due(now).contains(LEARNED)) {
                calls.add(now);
                book.failed(LEARNED, now);
                book.learn(LEARNED);
            }
        }
        assertThat(calls).containsExactly(0L, 500L, 1_500L, 3_500L, 7_500L, 15_500L, 31_500L, 63_500L, 95_500L);
        assertThat(book.answering(9)).containsExactly(CONFIGURED);
        book.answered(LEARNED);
        assertThat(book.due(0)).containsExactly(CONFIGURED, LEARNED);
    }

    /** As bitcoin/bitcoin#10262 and iotaledger/hornet#474. */
    @Test
    void nodeThatHasMovedIsFoundButNobodyMovesOneThatAnswersOrIsConfigured() {
        PeerAddress moved = new PeerAddress(LEARNED.id(), "three.example", 3);
        book.learn(LEARNED);
        book.learn(moved);
        book.failed(CONFIGURED, 0);
        book.learn(new PeerAddress(CONFIGURED.id(), "three.example", 3));
        assertThat(book.due(0)).containsExactly(CONFIGURED, LEARNED);
        book.failed(LEARNED, 0);
        book.learn(moved);
        assertThat(book.due(0)).containsExactly(CONFIGURED, moved);
    }

    @Test
    void fullBookTakesANewAddressForOneThatFails() {
        for (int i = 0; i <= AddressBook.MAX_LEARNED; i++) {
            book.learn(new PeerAddress("junk-" + i, "junk.example", 1));
        }
        book.learn(LEARNED);
        assertThat(book.due(0)).hasSize(1 + AddressBook.MAX_LEARNED).doesNotContain(LEARNED);
        book.failed(book.due(0).getLast(), 0);
        book.learn(LEARNED);
        assertThat(book.due(1_000)).hasSize(1 + AddressBook.MAX_LEARNED).contains(CONFIGURED, LEARNED);
    }

    @Test
    void oneSubnetCannotFillTheBook() {
        for (int i = 0; i < AddressBook.MAX_LEARNED; i++) {
            book.learn(new PeerAddress("junk-" + i, "junk.example", 1), "one");
        }
        book.learn(LEARNED, "two");
        assertThat(book.due(0)).hasSize(2 + AddressBook.MAX_PER_SOURCE).contains(LEARNED);
    }

    @Test
    void savedAddressSurvivesAnOutageAndNeverOverridesTheConfiguration() {
        book.restore(new PeerAddress(CONFIGURED.id(), "old.example", 1));
        book.restore(LEARNED);
        book.failed(LEARNED, 0);
        for (int i = 0; i < AddressBook.MAX_LEARNED; i++) {
            book.learn(new PeerAddress("junk-" + i, "junk.example", 1));
        }
        assertThat(book.reached()).containsExactly(LEARNED);
        assertThat(book.due(0)).startsWith(CONFIGURED);
    }

    @Test
    void oversizedHostIsNotPassedOn() {
        book.learn(new PeerAddress("long", "a".repeat(254), 1));
        assertThat(book.answering(9)).containsExactly(CONFIGURED);
    }

    @Test
    void onlyItsOwnNodeMovesASavedAddress() {
        PeerAddress moved = new PeerAddress(LEARNED.id(), "three.example", 3);
        book.restore(LEARNED);
        book.failed(LEARNED, 0);
        book.learn(moved);
        assertThat(book.reached()).containsExactly(LEARNED);
        book.announced(moved);
        book.learn(moved);
        assertThat(book.due(0)).containsExactly(CONFIGURED, moved);
    }
}
