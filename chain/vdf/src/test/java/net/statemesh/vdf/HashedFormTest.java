// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HashedFormTest {
    @ParameterizedTest
    @ValueSource(ints = {512, 1024})
    void seedsGiveReducedFormsWithPrimesOfTheirOwn(int bits) {
        Discriminant discriminant = Discriminant.fromSeed(new byte[] {1}, bits);
        List<Form> forms = IntStream.range(0, 50)
                .mapToObj(seed ->
                        HashedForm.of(discriminant, new byte[] {(byte) seed}).form())
                .toList();

        assertThat(forms)
                .allMatch(form -> form.isReduced() && form.discriminant().equals(discriminant.value()));
        assertThat(forms)
                .extracting(Form::a)
                .doesNotHaveDuplicates()
                .allMatch(a -> a.bitLength() == 254 && a.isProbablePrime(40));
    }

    @Test
    void shortDiscriminantIsRefused() {
        assertThatThrownBy(() -> HashedForm.of(Discriminant.fromSeed(new byte[] {1}, 256), new byte[1]))
                .hasMessageContaining("at least 512");
    }
}
