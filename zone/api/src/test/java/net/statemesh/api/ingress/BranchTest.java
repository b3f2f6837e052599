// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.ingress;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.api.route.RequestMatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whoever may write an Ingress may write these, and masters and routers read them for all. */
class BranchTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            [null]                                        | a branch is null
            [{path: 'a'}]                                 | one that begins with /
            [{backends: [{port: 80, weight: 1}]}]         | has no service
            [{backends: [{service: 'a', weight: -1}]}]    | 0 to 1000000
            [{match: {headers: {a: ''}}}]                 | the value of a is empty
            [{rules: {rewritePath: 'a'}}]                 | a path in ASCII
            [{rules: {alowFrom: []}}]                     | no rule 'alowFrom'
            """)
    void whatIsWrongIsNamed(String text, String words) {
        assertThatThrownBy(() -> Branch.read(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(words);
    }

    @Test
    void branchesAndTheirConditionsAreBounded() {
        Map<String, String> many = IntStream.rangeClosed(0, Branch.MAX_CONDITIONS)
                .boxed()
                .collect(Collectors.toMap(each -> "h" + each, _ -> "v"));
        String demanding = Branch.write(
                List.of(new Branch("/", false, new RequestMatch(null, many, Map.of()), List.of(), null, false)));

        assertThatThrownBy(() -> Branch.read(demanding)).hasMessageContaining("17 values");
        assertThatThrownBy(() -> Branch.read("[" + "{},".repeat(IngressRules.MAX_PATHS) + "{}]"))
                .hasMessageContaining("257 branches");
    }
}
