// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.rules;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The form in which guards and requests are compared. Two paths have the same form if some common server treats them as
 * the same resource: they may differ in case, percent-encoding (also repeated), Unicode normalization, backslashes,
 * empty segments, path parameters and trailing dots.
 *
 * @param segments folded, and none of them empty
 * @param unordered whether servers disagree on which segments remain, as with {@code ..}; any segment may then be
 *     dropped
 * @param truncated whether the path contains a character at which some servers stop reading
 */
public record CanonicalPath(List<String> segments, boolean unordered, boolean truncated) {
    /** A path that still has escapes after this many rounds of decoding is treated as matching every guard. */
    private static final int MAX_DECODINGS = 4;

    private static final String UNDECODED = "%";
    private static final String HTML = ".html";
    private static final String INDEX = "index";

    /** For the path of a request, with one character for each byte. */
    public static CanonicalPath of(String path) {
        List<String> segments = new ArrayList<>();
        boolean unordered = false;
        boolean truncated = false;
        for (String raw : path.split("/", -1)) {
            String text = folded(raw);
            if (text == null) {
                return new CanonicalPath(List.of(UNDECODED), true, true);
            }
            String[] parts = text.replace('\\', '/').split("/", -1);
            // a parameter that is removed before decoding takes the encoded slashes in it along
            unordered |= parts.length > 1 && text.indexOf(';') >= 0;
            for (String part : parts) {
                int end = 0;
                while (end < part.length() && ";?#\0".indexOf(part.charAt(end)) < 0) {
                    end++;
                }
                truncated |= end < part.length();
                String segment = trimmed(part, end);
                unordered |= segment.isEmpty() && part.contains("..");
                if (!segment.isEmpty()) {
                    segments.add(segment);
                }
            }
        }
        return new CanonicalPath(segments, unordered, truncated);
    }

    /** For a configured path in its percent-encoded form. */
    public static CanonicalPath ofConfigured(String path) {
        return new CanonicalPath(of(PlainPath.climbs(path) ? PlainPath.of(path) : path).segments, false, false);
    }

    static @Nullable String folded(String segment) {
        String text = segment;
        for (int round = 0; round <= MAX_DECODINGS; round++) {
            String decoded = PlainPath.decoded(text);
            if (decoded.length() == text.length()) {
                String letters = new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
                // through upper case, so that the long s and the dotless i fold as well
                String lower = Normalizer.normalize(letters, Normalizer.Form.NFKC)
                        .toUpperCase(Locale.ROOT)
                        .toLowerCase(Locale.ROOT);
                return Normalizer.normalize(lower.replace("i\u0307", "i"), Normalizer.Form.NFKC);
            }
            text = decoded;
        }
        return null;
    }

    private static String trimmed(String part, int length) {
        int end = length;
        while (end > 0 && (part.charAt(end - 1) == '.' || part.charAt(end - 1) <= ' ')) {
            end--;
        }
        return part.substring(0, end).stripLeading();
    }

    /**
     * The segments without {@code .html} and a final {@code index}: static servers give one file all of these names.
     */
    public List<String> page() {
        List<String> page = new ArrayList<>(segments);
        if (!page.isEmpty()) {
            String last = withoutHtml(page.removeLast());
            if (!last.equals(INDEX)) {
                page.add(last);
            }
        }
        return page;
    }

    private static String withoutHtml(String segment) {
        return segment.endsWith(HTML) ? segment.substring(0, segment.length() - HTML.length()) : segment;
    }

    /**
     * Whether some server could read this request path as the configured path or, unless {@code exact}, as a path below
     * it.
     */
    public boolean mayReach(CanonicalPath configured, boolean exact) {
        List<String> page = configured.page();
        if (unordered) {
            return segments.equals(List.of(UNDECODED)) || containsInOrder(page);
        }
        if (truncated) {
            return IntStream.rangeClosed(0, Math.min(segments.size(), page.size() + 1))
                    .anyMatch(length ->
                            new CanonicalPath(segments.subList(0, length), false, false).mayReach(configured, exact));
        }
        int length = configured.segments.size();
        return page().equals(page)
                || (!exact
                        && segments.size() >= length
                        && segments.subList(0, length).equals(configured.segments));
    }

    private boolean containsInOrder(List<String> wanted) {
        int found = 0;
        for (String segment : segments) {
            if (found < wanted.size() && withoutHtml(segment).equals(withoutHtml(wanted.get(found)))) {
                found++;
            }
        }
        return found == wanted.size();
    }
}
