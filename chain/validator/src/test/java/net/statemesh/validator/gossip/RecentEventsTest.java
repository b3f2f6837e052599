// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Arrays;
import java.util.List;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.lachesis.Claim;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.MalformedEventException;
import net.statemesh.validator.event.SignedEvent;
import net.statemesh.validator.event.Signer;
import org.junit.jupiter.api.Test;

class RecentEventsTest {
    @Test
    void sameBytesAreReadOnceAndOthersBehindTheSameHeadAreChecked() throws Exception {
        RecentEvents events = new RecentEvents(new EventCodec(null, SignatureRecovery.fastest()));
        byte[] bytes = EventCodec.sign(
                        new Claim(1, 1, 1, 1, List.of(), 1),
                        Word.ZERO,
                        5,
                        List.of(),
                        Signer.of(SigningKey.of(Word.ONE)))
                .encoded()
                .shared();
        SignedEvent first = events.read(Bytes.copyOf(bytes));
        assertThatExceptionOfType(MalformedEventException.class)
                .isThrownBy(() -> events.read(Bytes.wrap(Arrays.copyOf(bytes, bytes.length + 4))));
        assertThat(events.read(Bytes.copyOf(bytes))).isSameAs(first);
    }
}
