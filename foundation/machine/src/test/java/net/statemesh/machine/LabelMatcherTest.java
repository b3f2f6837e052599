// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabelMatcherTest {
    @ParameterizedTest
    @CsvSource({
        "In, a b, b, true",
        "In, a b, c, false",
        "In, a, , false",
        "NotIn, a b, b, false",
        "NotIn, a b, c, true",
        "NotIn, a, , true",
        "Exists, a, '', true",
        "Exists, a, , false",
        "DoesNotExist, a, '', false",
        "DoesNotExist, a, , true",
        "in, a, a, false",
        "Unknown, a, , false"
    })
    void evaluatesTheOperatorsOfLabelSelectors(String operator, String values, String label, boolean expected) {
        assertThat(LabelMatcher.matches(operator, List.of(values.split(" ")), label))
                .isEqualTo(expected);
        assertThat(LabelMatcher.matchesOrCompares(operator, List.of(values.split(" ")), label))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "Gt, 9, 10, true", "Gt, 10, 10, false", "Lt, 10, 9, true", "Lt, 10, 10, false",
        "Lt, 10, , false", "Lt, 10, few, false", "Gt, few, 10, false", "Gt, 1 2, 10, false"
    })
    void comparesIntegersButNeverForALabelSelector(String operator, String values, String label, boolean expected) {
        assertThat(LabelMatcher.matchesOrCompares(operator, List.of(values.split(" ")), label))
                .isEqualTo(expected);
        assertThat(LabelMatcher.matches(operator, List.of(values.split(" ")), label))
                .isFalse();
    }
}
