// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.schema;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Regular expressions in RE2 syntax, as Kubernetes reads them. Matching takes linear time, except in the Java fallback
 * of {@link #ofSchema}.
 */
public final class RegularExpressions {
    private static final int MAX_CACHED = 512;
    private static final Map<String, Pattern> CACHE = new ConcurrentHashMap<>();

    private RegularExpressions() {}

    /** Throws RE2's {@link PatternSyntaxException} for an invalid expression. */
    public static Pattern compile(String expression) {
        if (CACHE.size() >= MAX_CACHED) {
            CACHE.clear();
        }
        return CACHE.computeIfAbsent(expression, Pattern::compile);
    }

    /**
     * Returns the test for a schema's {@code pattern}. Stored CRDs may use Java's syntax, such as lookahead, so a
     * pattern that only Java can read still works. Throws Java's {@link java.util.regex.PatternSyntaxException} if
     * neither can read it.
     */
    public static Predicate<String> ofSchema(String pattern) {
        try {
            Pattern compiled = compile(pattern);
            return value -> compiled.matcher(value).find();
        } catch (PatternSyntaxException e) {
            return java.util.regex.Pattern.compile(pattern).asPredicate();
        }
    }
}
