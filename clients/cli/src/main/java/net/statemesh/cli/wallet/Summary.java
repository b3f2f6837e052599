// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.price.Amounts;
import net.statemesh.payments.evm.Json;

/** Builds the labelled lines and the document of a result together. */
public final class Summary {
    private final ObjectNode document = Json.object();
    private final List<String> lines = new ArrayList<>();

    public Summary add(String label, String text, String field, Object value) {
        lines.add("%-12s %s".formatted(label, text.replaceAll("\\p{Cc}", "?")));
        document.set(field, Json.tree(value));
        return this;
    }

    public Summary text(String label, String field, Object value) {
        return add(label, value.toString(), field, value);
    }

    public Summary amount(String label, String field, long micros) {
        return add(label, Amounts.format(micros), field, micros);
    }

    public ObjectNode document() {
        return document;
    }

    public String text() {
        return String.join("\n", lines);
    }
}
