// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import net.statemesh.cli.yaml.YamlText;
import net.statemesh.machine.Json;

/** Formats JSON trees as JSON or YAML. */
public final class Documents {
    private Documents() {}

    /** Returns the document without a trailing line break. */
    public static String text(JsonNode document, Format format) {
        return format == Format.YAML ? YamlText.of(document) : Json.indented(document);
    }
}
