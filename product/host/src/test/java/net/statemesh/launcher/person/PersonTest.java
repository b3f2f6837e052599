// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.person;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PersonTest {
    private static final String ENTRY = "ada:x:1001:1002:Ada,,,:/srv/homes/ada:/bin/bash\n";
    private static final Map<String, String> USERS =
            Map.of("1001", ENTRY, "ada", ENTRY, "0", "root:x:0:0:root:/root:/bin/bash\n");

    @Test
    void homeOfWhoTypedSudoIsThatOfTheUserDatabase() {
        assertThat(behindRoot(Map.of("SUDO_UID", "1001", "SUDO_USER", "ada", "HOME", "/root")))
                .contains(new Person("sudo", 1001, 1002, Path.of("/srv/homes/ada")));
        assertThat(behindRoot(Map.of("DOAS_USER", "ada")))
                .contains(new Person("doas", 1001, 1002, Path.of("/srv/homes/ada")));
    }

    @Test
    void rootWorksForHimselfAndForWhomNobodyKnows() {
        assertThat(behindRoot(Map.of("HOME", "/root"))).isEmpty();
        assertThat(behindRoot(Map.of("SUDO_UID", "0"))).isEmpty();
        assertThat(behindRoot(Map.of("SUDO_UID", "4711"))).isEmpty();
    }

    @Test
    void commandForHisFilesRunsAsHim() {
        assertThat(new Person("sudo", 1001, 1002, Path.of("/srv/homes/ada")).command(List.of("certutil", "-L")))
                .containsSequence("setpriv", "--reuid=1001", "--regid=1002")
                .endsWith("HOME=/srv/homes/ada", "certutil", "-L");
    }

    private static Optional<Person> behindRoot(Map<String, String> variables) {
        return Person.behindRoot(variables, key -> USERS.getOrDefault(key, ""));
    }
}
