// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import net.statemesh.api.error.ErrorCode;
import org.junit.jupiter.api.Test;

/** The error catalogue has one row, with a cause and a remedy, for each code that appears anywhere in the sources. */
class ErrorCatalogueTest {
    private static final String PAGE = "docs/reference/errors.md";
    /** At least four words and a full stop. */
    private static final String SENTENCE = "(\\S+ ){3,}\\S*\\.";

    private record Row(String code, String status, String cause, String remedy) {}

    private final List<Row> rows = new Markdown(Repository.read(Repository.ROOT.resolve(PAGE)))
            .tableRows().stream()
                    .filter(cells -> ErrorCodes.CODE.matcher(cells.getFirst()).matches())
                    .map(cells -> new Row(cells.get(0), cells.get(1), cells.get(2), cells.get(3)))
                    .toList();

    @Test
    void catalogueHasExactlyTheCodesOfTheSources() throws ReflectiveOperationException {
        Set<String> codes = ErrorCodes.mentioned();
        ErrorCodes.computed().forEach(code -> codes.add(code.code()));
        assertThat(codes).contains("SM-CLI-001", "SM-INGRESS-101", "SM-INGRESS-201");
        List<String> listed = rows.stream().map(Row::code).toList();
        assertThat(codes.stream().filter(code -> !listed.contains(code)))
                .as("codes without a row in %s: add one with cause and remedy", PAGE)
                .isEmpty();
        assertThat(listed).as("rows of %s", PAGE).doesNotHaveDuplicates().isSubsetOf(codes);
    }

    @Test
    void noCodeIsDeclaredTwice() {
        assertThat(ErrorCodes.literals()).extracting(ErrorCode::code).doesNotHaveDuplicates();
    }

    /** The router's error pages have an HTTP status in place of an exit code. */
    @Test
    void exitCodesAreThoseOfTheSources() {
        List<String> wrong = new ArrayList<>();
        for (ErrorCode code : ErrorCodes.literals()) {
            String exit = String.valueOf(code.kind().exitCode());
            rows.stream()
                    .filter(row ->
                            row.code().equals(code.code()) && !row.status().startsWith("HTTP "))
                    .filter(row -> !row.status().equals(exit))
                    .forEach(row -> wrong.add(row.code() + " exits with " + exit + ", not " + row.status()));
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void causesAndRemediesAreSentences() {
        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            assertThat(row.cause()).as("cause of %s", row.code()).matches(SENTENCE);
            assertThat(row.remedy()).as("remedy of %s", row.code()).matches(SENTENCE);
        });
    }
}
