// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Every Cancun post-state of every state test but the long ones: state root and logs hash. */
@Tag("conformance")
@Tag("slow")
class StateTest {
    /** Four thousand million rounds of BLAKE2b, and some hundred million multiplications: as long as all the others together, four times over. */
    private static final Set<String> LONG =
            Set.of("stTimeConsuming/CALLBlake2f_MaxRounds.json", "VMTests/vmPerformance/loopMul.json");

    private static final String FORK = "Cancun";

    @TestFactory
    Stream<DynamicContainer> files() throws IOException {
        return files(false, test -> test.run(null));
    }

    static Stream<DynamicContainer> files(boolean isLong, Function<StateTestCase, StateTestCase.Outcome> run)
            throws IOException {
        return VectorFiles.of("GeneralStateTests").entrySet().stream()
                .filter(file -> LONG.contains(file.getKey()) == isLong)
                .map(file -> DynamicContainer.dynamicContainer(file.getKey(), cases(file.getValue(), run)));
    }

    private static List<DynamicTest> cases(JsonNode file, Function<StateTestCase, StateTestCase.Outcome> run) {
        List<DynamicTest> tests = new ArrayList<>();
        for (Map.Entry<String, JsonNode> test : file.properties()) {
            JsonNode content = test.getValue();
            int number = 0;
            for (JsonNode post : content.get("post").path(FORK)) {
                StateTestCase each = new StateTestCase(content.get("env"), content.get("pre"), post);
                String name = test.getKey() + " " + number++;
                tests.add(DynamicTest.dynamicTest(name, () -> check(name, each, run.apply(each))));
            }
        }
        return tests;
    }

    private static void check(String name, StateTestCase test, StateTestCase.Outcome outcome) {
        JsonNode post = test.post();
        String rejection =
                outcome.rejection() == null ? "" : outcome.rejection().getMessage();
        assertThat(outcome.rejection() != null)
                .as("%s: rejected: %s, expected: %s", name, rejection, post.path("expectException"))
                .isEqualTo(post.has("expectException"));
        assertThat(outcome.logsHash())
                .as("%s: logs", name)
                .isEqualTo(Word.ofHex(post.get("logs").asText()));
        assertThat(outcome.stateRoot())
                .as("%s: state root", name)
                .isEqualTo(Word.ofHex(post.get("hash").asText()));
    }
}
