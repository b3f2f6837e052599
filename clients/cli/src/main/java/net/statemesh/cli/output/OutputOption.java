// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Mixin for commands that print results: {@code -o table|wide|json|yaml|name}. */
public final class OutputOption {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "Output format: ${COMPLETION-CANDIDATES}.")
    private Format format = Format.TABLE;

    public Format format() {
        return format;
    }

    /** Prints the result for {@code -o json}, {@code -o yaml} and {@code -o name}, and returns whether it did. */
    public boolean print(Console console, String name, Supplier<JsonNode> document) {
        if (format.isDocument()) {
            console.result(Documents.text(document.get(), format));
        } else if (format == Format.NAME) {
            console.result(name);
        }
        return format.isDocument() || format == Format.NAME;
    }
}
