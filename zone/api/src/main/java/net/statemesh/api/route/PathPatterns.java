// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes paths that were written as a glob, a template or a regular expression. Routers match only exact paths and
 * prefixes.
 */
public final class PathPatterns {
    /**
     * Syntax that occurs only in patterns. Parentheses and an inner {@code $} do not count, because OData and others
     * use them in literal paths.
     */
    private static final Pattern EVIDENT = Pattern.compile("[*|^?#{}\\[\\]\\\\]|/:|\\.\\+|\\$$");

    private static final Pattern SPECIAL = Pattern.compile("[*|^?#{}\\[\\]\\\\()$+.]|(?<=/):");
    /** The usual regular expressions for the end of a path segment, such as {@code (/|$)}. */
    private static final Pattern SEGMENT_END =
            Pattern.compile("(\\(/\\|\\$\\)|\\(\\$\\|/\\)|\\(/\\.[*+]\\)\\??)(\\(\\.[*+]\\)|\\.\\*)?\\$?|\\$");

    private PathPatterns() {}

    /** Whether the author cannot have meant the path literally. */
    public static boolean isPattern(String path) {
        return EVIDENT.matcher(path).find();
    }

    /**
     * Returns {@code /admin/} for {@code /admin/*}, which is how many load balancers write a prefix. Other paths are
     * unchanged.
     */
    public static String withoutFinalStar(String path) {
        return path.replaceFirst("/\\*\\*?$", "/");
    }

    /** The longest prefix of whole segments that contains every path which the pattern can match. */
    public static String enclosingPrefix(String pattern) {
        String anchored = pattern.startsWith("^") ? pattern.substring(1) : pattern;
        Matcher special = SPECIAL.matcher(anchored);
        if (!anchored.startsWith("/") || hasTopLevelAlternative(anchored)) {
            return "/";
        }
        if (!special.find()) {
            return anchored;
        }
        String literal = anchored.substring(0, special.start());
        String rest = anchored.substring(special.start());
        if (SEGMENT_END.matcher(rest).matches()) {
            return literal;
        }
        // in /admin/?(.*) the slash is optional
        int end = rest.startsWith("?") ? literal.length() - 2 : literal.length() - 1;
        return literal.substring(0, Math.max(literal.lastIndexOf('/', end), 0) + 1);
    }

    private static boolean hasTopLevelAlternative(String pattern) {
        int depth = 0;
        for (int at = 0; at < pattern.length(); at++) {
            char each = pattern.charAt(at);
            depth += each == '(' ? 1 : each == ')' ? -1 : 0;
            if (each == '|' && depth <= 0) {
                return true;
            }
            at += each == '\\' ? 1 : 0;
        }
        return false;
    }
}
