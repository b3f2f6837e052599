// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a web server turns a request path into a resource: a random selection of the steps that real servers take, in a random order. It shares no
 * code with the router, so it can judge the router.
 */
record BackendModel(List<UnaryOperator<String>> steps) {
    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
    private static final List<UnaryOperator<String>> STEPS = List.of(
            BackendModel::decoded,
            BackendModel::decoded,
            BackendModel::withoutDotSegments,
            path -> path.replace('\\', '/'),
            path -> path.replaceAll(";[^/]*", ""),
            path -> path.replaceAll("/+", "/"),
            path -> path.replaceAll("(?s)[#\0].*", ""),
            path -> path.replaceAll("(?<=[^/. ])[. ]+(?=/|$)", ""),
            path -> path.replaceFirst("(?<=.)/$", ""));

    static BackendModel random(Random random) {
        List<UnaryOperator<String>> steps = new ArrayList<>(STEPS);
        Collections.shuffle(steps, random);
        return new BackendModel(steps.subList(0, 1 + random.nextInt(steps.size())));
    }

    /** Whether this server serves the resource, or something below it, for a path with one character per byte. It ignores case. */
    boolean serves(String path, String resource, boolean exact) {
        String read = path;
        for (UnaryOperator<String> step : steps) {
            read = step.apply(read);
        }
        String found = letters(new String(read.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
        String wanted = letters(resource);
        return found.equals(wanted) || (!exact && found.startsWith(wanted + "/"));
    }

    private static String letters(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    }

    private static String decoded(String path) {
        return ESCAPE.matcher(path)
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))));
    }

    private static String withoutDotSegments(String path) {
        Deque<String> kept = new ArrayDeque<>();
        for (String segment : path.substring(1).split("/", -1)) {
            if (segment.equals("..")) {
                kept.pollLast();
            } else if (!segment.equals(".")) {
                kept.add(segment);
            }
        }
        return "/" + String.join("/", kept);
    }
}
