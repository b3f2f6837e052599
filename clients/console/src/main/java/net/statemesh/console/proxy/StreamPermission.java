// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.http.Json;

/** Finds the permission on which a watch, a followed log or a terminal depends. */
public final class StreamPermission {
    private static final Pattern PATH = Pattern.compile(KubernetesProxy.PREFIX
            + "(?:api|apis/(?<group>[^/]+))/[^/]+/(?<watch>watch/)?(?:namespaces/(?<namespace>[^/]+)/)?"
            + "(?<resource>[^/]+)(?:/(?<name>[^/]+)(?:/(?<subresource>[^/]+).*)?)?");
    private static final Pattern SELECTED_NAME = Pattern.compile("(?:^|,)metadata\\.name==?([^,]+)");

    private StreamPermission() {}

    /** Returns the resource attributes of any GET of a Kubernetes resource, and otherwise empty. */
    public static Optional<JsonNode> of(Exchange exchange) {
        Matcher path = PATH.matcher(exchange.path());
        if (!exchange.method().equals("GET") || !path.matches()) {
            return Optional.empty();
        }
        boolean watches = path.group("watch") != null
                || (path.group("name") == null && !List.of("", "0", "false").contains(exchange.parameter("watch")));
        ObjectNode attributes =
                Json.object().put("verb", watches ? "watch" : path.group("name") == null ? "list" : "get");
        Matcher selected = SELECTED_NAME.matcher(exchange.parameter("fieldSelector"));
        if (selected.find()) {
            attributes.put("name", selected.group(1));
        }
        Stream.of("group", "namespace", "resource", "name", "subresource")
                .filter(part -> path.group(part) != null)
                .forEach(part -> attributes.put(part, path.group(part)));
        return Optional.of(attributes);
    }
}
