// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.LongStream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.Abi;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.Pot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeavesTest {
    private static final Leaves LEAVES = new Leaves(
            new Pot(777_001, Address.of(Word.of(0xaa)), Address.of(Word.of(0xbb)), Abi.hash("eu-central-1")),
            LongStream.rangeClosed(1, 5)
                    .mapToObj(i -> new Leaves.Leaf(
                            Address.of(Word.of(i)), i % 2 == 0 ? Leaves.Kind.EARNED : Leaves.Kind.SPENT, i * 1_000_000))
                    .toList());

    @Test
    void theRootIsThatOfOpenZeppelinsLibrary() {
        assertThat(Leaves.parse(LEAVES.toJson()).root())
                .hasToString("0xd908a892f7b6f0bfefd4197fbd4ad4728c8197d9c32718f2cbd2509ac022bda9");
    }

    @ParameterizedTest
    @CsvSource({
        "\"3000000,\"3000001,do not produce the root",
        "\"3000000,\"-3,negative",
        "00003\",00001\",repeated",
        "version\":1,version\":2,version is 2",
        "kind\":0,kind\":7,kind 7",
        "00003\",3\",leaves.2.wallet"
    })
    void anAlteredDocumentIsRejected(String original, String altered, String reason) {
        assertThatThrownBy(() -> Leaves.parse(LEAVES.toJson().replace(original, altered)))
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining(reason);
    }
}
