// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** JSON mappers come from the class {@code Json} in {@code foundation/machine}, and nothing reconfigures them. */
class OneMapperTest {
    private static final String PACKAGE_ROOT = "src/main/java/net/statemesh";
    private static final String SHARED = "Json\\s*(\\.(standard|tolerant|strict|configuration)\\(\\)|\\.MAPPER\\b)";
    private static final String HARMLESS_CALL =
            "\\s*(\\.|::)(<\\w+>)?(read|write|create|rebuild|convertValue|treeToValue|valueToTree)";

    /** The first is in a pure module. The others limit the size of documents, which takes their own parser factory. */
    private static final Set<String> OWN_MAPPERS =
            Set.of("contracts/SystemContract", "kube/embedded/object/Json", "validator/rpc/Dispatcher");

    @Test
    void mappersAreCreatedByJson() throws IOException {
        Set<String> found = sourcesWith("new (Object|Json)Mapper\\(|(Object|Json)Mapper(\\.builder\\(|::new)");
        found.removeAll(OWN_MAPPERS);

        assertThat(found).containsExactly("machine/Json");
    }

    /** Only two public constants keep a shared mapper, and the same rule applies to their users. */
    @Test
    void sharedMappersOnlyReadWriteOrAreCopied() throws IOException {
        assertThat(sourcesWith("(?<!Json\\.(bytes|indented|read)\\()" + SHARED + "(?!" + HARMLESS_CALL + ")"))
                .containsExactly("console/http/Json", "objects/protocol/Json");
    }

    private static Set<String> sourcesWith(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        Set<String> found = new TreeSet<>();
        for (Path module : Rooms.all().values()) {
            for (Path file : Rooms.sources(module)) {
                if (pattern.matcher(Files.readString(file)).find()) {
                    found.add(module.resolve(PACKAGE_ROOT)
                            .relativize(file)
                            .toString()
                            .replace(".java", ""));
                }
            }
        }
        return found;
    }
}
