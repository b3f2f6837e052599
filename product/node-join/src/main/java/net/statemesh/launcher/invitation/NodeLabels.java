// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The labels that a zone asks of its nodes. Pure.
 *
 * @param own those that a kubelet may give itself
 * @param reserved those in Kubernetes' own domains: a kubelet that is told to set one may refuse to start
 */
public record NodeLabels(Map<String, String> own, Map<String, String> reserved) {
    private static final String NAME = "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
    private static final Pattern LABEL = Pattern.compile("([-a-z0-9.]{1,253}/)?" + NAME + "=(" + NAME + ")?");
    private static final Pattern RESERVED =
            Pattern.compile("(?!(.*\\.)?(node|kubelet)\\.kubernetes\\.io/)(.*\\.)?(kubernetes|k8s)\\.io/.*");

    /** The fewest that satisfy a selector of the zone's settings. */
    public static NodeLabels satisfying(String selector) {
        Map<String, String> own = new TreeMap<>();
        Map<String, String> reserved = new TreeMap<>();
        for (String term : selector.split(",", -1)) {
            if (!term.isEmpty() && !term.contains("!")) {
                String[] parts = term.split("=", 2);
                (RESERVED.matcher(parts[0]).matches() ? reserved : own)
                        .merge(
                                parts[0],
                                parts.length == 2 ? parts[1] : "",
                                (one, other) -> one.isEmpty() ? other : one);
            }
        }
        return new NodeLabels(own, reserved);
    }

    static boolean isOwn(String key, String value) {
        return LABEL.matcher(key + "=" + value).matches()
                && !RESERVED.matcher(key).matches();
    }
}
