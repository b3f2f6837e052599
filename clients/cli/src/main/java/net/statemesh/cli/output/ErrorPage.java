// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.output;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Json;

/** Formats an error with its code, message, evidence and next steps. */
public final class ErrorPage {
    private static final String RED = "\u001B[31m";
    private static final String BOLD = "\u001B[1m";
    private static final String PLAIN = "\u001B[0m";

    private ErrorPage() {}

    /** Returns the text form, with a trailing line break. */
    public static String text(StateMeshException problem, boolean colours) {
        StringBuilder page = new StringBuilder();
        page.append(colours ? RED + BOLD + "error" + PLAIN : "error");
        page.append(' ').append(problem.code()).append(": ").append(problem.sentence());
        page.append('\n');
        for (String line : problem.evidence()) {
            line.lines().forEach(part -> page.append("  ").append(part).append('\n'));
        }
        if (!problem.next().isEmpty()) {
            page.append("  try: ").append(String.join(" · ", problem.next())).append('\n');
        }
        return page.toString();
    }

    /** Returns the JSON form: {@code {"error":{"code","message","evidence","next","exitCode"}}}. */
    public static String json(StateMeshException problem) {
        ObjectNode root = Json.object();
        ObjectNode error = root.putObject("error");
        error.put("code", problem.code().code());
        error.put("message", problem.sentence());
        ArrayNode evidence = error.putArray("evidence");
        problem.evidence().forEach(evidence::add);
        ArrayNode next = error.putArray("next");
        problem.next().forEach(next::add);
        error.put("exitCode", problem.code().kind().exitCode());
        return Json.indented(root);
    }
}
