// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.person;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TypedTest {
    @Test
    void adviceIsTypedAsTheProgramWasCalledAndWithSudoWhereItTakesRoot() {
        assertThat(new Typed("./statemesh", "sudo").advice("statemesh apps list · statemesh down (ends it)"))
                .isEqualTo("./statemesh apps list · sudo ./statemesh down (ends it)");
        assertThat(new Typed("statemesh", "").advice("statemesh dev node start node-1"))
                .isEqualTo("statemesh dev node start node-1");
        assertThat(new Typed("./statemesh", "").advice("statemesh dev node exec node-1 -- statemesh host status"))
                .isEqualTo("./statemesh dev node exec node-1 -- statemesh host status");
    }

    @Test
    void programOnThePathIsCalledByItsName() {
        String path = "/usr/local/bin:/usr/bin";
        assertThat(program("/usr/local/bin/statemesh", path)).isEqualTo("statemesh");
        assertThat(program("/opt/state mesh/statemesh", path)).isEqualTo("'/opt/state mesh/statemesh'");
        assertThat(program("./statemesh", path)).isEqualTo("./statemesh");
    }

    private static String program(String called, String path) {
        return Typed.program(Map.of("STATEMESH_COMMAND", called, "PATH", path));
    }
}
