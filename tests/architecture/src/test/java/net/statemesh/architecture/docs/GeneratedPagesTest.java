// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The generated pages match the code. Each page has an introduction that is written by hand, and generated text below a marker. */
class GeneratedPagesTest {
    private static final String MARKER = "<!-- Everything below is generated. Run ./build docs to update it. -->\n";
    private static final Pattern ADR_TITLE = Pattern.compile("# (\\d+)\\. (.+)");

    @Test
    void cliReferenceIsCurrent() throws IOException {
        check("docs/reference/cli.md", CliReference.generate());
    }

    @Test
    void resourceReferenceIsCurrent() throws IOException {
        check("docs/reference/resources.md", ResourceReference.generate());
    }

    @Test
    void indexOfDecisionsIsCurrent() throws IOException {
        StringBuilder index = new StringBuilder(Markdown.header("ADR", "Decision"));
        for (Path page : Repository.pages()) {
            if (Repository.name(page).matches("docs/adr/\\d+-.*")) {
                Matcher title = ADR_TITLE.matcher(Repository.read(page));
                assertThat(title.lookingAt())
                        .as("%s starts with '# NUMBER. TITLE'", page)
                        .isTrue();
                index.append(Markdown.row("[%s](%s)".formatted(title.group(1), page.getFileName()), title.group(2)));
            }
        }
        check("docs/adr/README.md", index.toString());
    }

    private static void check(String name, String generated) throws IOException {
        Path page = Repository.ROOT.resolve(name);
        String current = Files.readString(page);
        assertThat(current).as(name).contains(MARKER);
        String expected = current.substring(0, current.indexOf(MARKER)) + MARKER + "\n" + generated;
        if (Boolean.getBoolean("regenerate")) {
            Files.writeString(page, expected);
        }
        assertThat(page)
                .as("%s is stale: run ./build docs and commit the result", name)
                .hasContent(expected);
    }
}
