// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import net.statemesh.cli.output.Format;
import net.statemesh.machine.Json;

/** Results that programs read. */
final class Documents {
    private Documents() {}

    /** JSON or YAML text of a record. */
    static String render(Format format, Object result) {
        if (format != Format.YAML) {
            return Json.indented(result);
        }
        try {
            return YAMLMapper.builder()
                    .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                    .build()
                    .writeValueAsString(result)
                    .stripTrailing();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a record of strings and numbers can always be written", e);
        }
    }
}
