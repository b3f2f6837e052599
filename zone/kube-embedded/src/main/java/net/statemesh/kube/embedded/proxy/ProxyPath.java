// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.proxy;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.kube.embedded.status.ApiException;

/**
 * The parts of {@code /api/v1/namespaces/NAMESPACE/RESOURCE/[SCHEME:]NAME[:PORT]/proxy/PATH?QUERY}. Absent parts are
 * empty.
 *
 * @param prefix the raw path up to and including {@code /proxy}
 * @param path the raw remainder
 * @param query includes the question mark
 */
record ProxyPath(boolean isTls, String name, String port, String prefix, String path, String query) {

    private static final Pattern TARGET =
            Pattern.compile("(/api/v1/namespaces/[\\w.%-]+/\\w+/[\\w.:%-]+/proxy)(/[^?]*)?(\\?.*)?");
    private static final Pattern LINK =
            Pattern.compile("(?i)(<[a-z]+\\s[^<>]{0,1000}?\\b(?:href|src|action)=[\"']?)(/[^\\s\"'<>]*)");

    /** Parses a request target. {@code named} is its decoded name segment. */
    static ProxyPath of(String target, String named) {
        Matcher parts = TARGET.matcher(target);
        List<String> words = List.of(named.split(":", -1));
        boolean hasScheme = words.size() == 3 && List.of("http", "https", "").contains(words.getFirst());
        if (!parts.matches() || (words.size() > 2 && !hasScheme)) {
            throw ApiException.badRequest(
                    "invalid proxy request for \"" + named + "\"; accepted: .../[https:]NAME[:PORT]/proxy/PATH");
        }
        return new ProxyPath(
                hasScheme && words.getFirst().equals("https"),
                words.get(hasScheme ? 1 : 0),
                words.size() > 1 ? words.getLast() : "",
                parts.group(1),
                Objects.requireNonNullElse(parts.group(2), ""),
                Objects.requireNonNullElse(parts.group(3), ""));
    }

    /** Returns the request target for the pod. */
    String beyond() {
        return (path.isEmpty() ? "/" : path) + query;
    }

    /** Rewrites a pod's link to itself so that it goes through the proxy. Other links are unchanged. */
    String outside(String link, String host) {
        String origin = (isTls ? "https://" : "http://") + host;
        String own = link.startsWith(origin + "/") ? link.substring(origin.length()) : link;
        return own.startsWith("/") && !own.startsWith("//") && !own.startsWith(prefix + "/") ? prefix + own : own;
    }

    /** Rewrites the root-relative links of an HTML page. */
    String page(String html) {
        return LINK.matcher(html)
                .replaceAll(link -> Matcher.quoteReplacement(link.group(1) + outside(link.group(2), "")));
    }
}
