// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.text.ParseException;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import org.jspecify.annotations.Nullable;

/**
 * Translates the filters and timeouts of one rule into router rules. Throws IllegalArgumentException for what routers
 * cannot do.
 */
final class RouteFilters {
    private static final int REDIRECT_STATUS = 302;
    private static final int CORS_MAX_AGE_SECONDS = 5;
    private static final long MILLIS_PER_SECOND = 1000;

    private final ObjectNode rules = JsonNodeFactory.instance.objectNode();
    private final String matchedPath;
    private final int httpsPort;
    private boolean wholePath;
    private @Nullable RouteRedirect redirect;
    private @Nullable Integer timeoutMillis;

    RouteFilters(JsonNode rule, String matchedPath, int httpsPort) {
        this.matchedPath = matchedPath;
        this.httpsPort = httpsPort;
        rule.path("filters").forEach(this::read);
        timeout(rule.path("timeouts"));
        if (rule.has("sessionPersistence")) {
            rules.put("sticky", true);
        }
    }

    private void read(JsonNode filter) {
        String type = filter.path("type").asText();
        switch (type) {
            case "RequestHeaderModifier" -> headers("requestHeaders", filter.path("requestHeaderModifier"));
            case "ResponseHeaderModifier" -> headers("responseHeaders", filter.path("responseHeaderModifier"));
            case "RequestRedirect" -> readRedirect(filter.path("requestRedirect"));
            case "URLRewrite" -> rewrite(filter.path("urlRewrite"));
            case "CORS" -> cors(filter.path("cors"));
            default ->
                throw new IllegalArgumentException(
                        "the filter " + type
                                + " is not supported; the supported filters are RequestHeaderModifier, ResponseHeaderModifier, RequestRedirect, URLRewrite and CORS");
        }
    }

    private void headers(String rule, JsonNode modifier) {
        ObjectNode edits = rules.withObjectProperty(rule);
        for (String how : List.of("set", "add")) {
            modifier.path(how)
                    .forEach(header -> edits.withObjectProperty(how)
                            .putIfAbsent(header.path("name").asText(), header.path("value")));
        }
        modifier.path("remove").forEach(edits.withArrayProperty("remove")::add);
    }

    private void rewrite(JsonNode rewrite) {
        if (rewrite.has("hostname")) {
            rules.withObjectProperty("requestHeaders").withObjectProperty("set").set("Host", rewrite.path("hostname"));
        }
        if (rewrite.has("path")) {
            rules.put("rewritePath", path(rewrite.path("path")));
        }
    }

    private void readRedirect(JsonNode filter) {
        redirect = new RouteRedirect(
                filter, matchedPath, filter.has("path") ? path(filter.path("path")) : matchedPath, httpsPort);
        rules.putObject("redirect")
                .put("to", redirect.target())
                .put("status", filter.path("statusCode").asInt(REDIRECT_STATUS));
    }

    private String path(JsonNode modifier) {
        wholePath = modifier.path("type").asText().equals("ReplaceFullPath");
        String path = modifier.path(wholePath ? "replaceFullPath" : "replacePrefixMatch")
                .asText();
        // A prefix consists of whole path segments, so a trailing slash makes no difference.
        String meant = wholePath ? path : path.replaceFirst("/$", "");
        return meant.isEmpty() ? "/" : meant;
    }

    private void cors(JsonNode cors) {
        ObjectNode rule = rules.putObject("cors")
                .put("credentials", cors.path("allowCredentials").asBoolean())
                .put("maxAgeSeconds", cors.path("maxAge").asInt(CORS_MAX_AGE_SECONDS));
        cors.path("allowOrigins").forEach(rule.putArray("origins")::add);
        cors.path("exposeHeaders").forEach(rule.putArray("exposeHeaders")::add);
        // An empty list allows everything in the router, but only the CORS-safelisted values in the Gateway API.
        allowed(cors.path("allowMethods"), "GET", rule.putArray("methods"));
        allowed(cors.path("allowHeaders"), "Accept", rule.putArray("headers"));
    }

    private static void allowed(JsonNode written, String harmless, ArrayNode list) {
        if (written.isEmpty()) {
            list.add(harmless);
        } else if (written.valueStream().noneMatch(each -> each.asText().equals("*"))) {
            written.forEach(list::add);
        }
    }

    private void timeout(JsonNode timeouts) {
        String written =
                timeouts.path("backendRequest").asText(timeouts.path("request").asText());
        if (written.isEmpty()) {
            return;
        }
        try {
            long millis = io.fabric8.kubernetes.api.model.Duration.parse(written)
                    .getDuration()
                    .toMillis();
            long seconds = Math.ceilDiv(millis, MILLIS_PER_SECOND);
            if (millis % MILLIS_PER_SECOND != 0 && seconds <= RouteRules.MAX_TIMEOUT_SECONDS) {
                timeoutMillis = Math.toIntExact(millis);
            }
            rules.put(
                    "timeoutSeconds",
                    seconds == 0 ? RouteRules.MAX_TIMEOUT_SECONDS : Math.min(seconds, RouteRules.MAX_TIMEOUT_SECONDS));
        } catch (ParseException e) {
            throw new IllegalArgumentException("a timeout is '" + written + "', but must be a duration such as 30s", e);
        }
    }

    Optional<RouteRedirect> redirect() {
        return Optional.ofNullable(redirect);
    }

    /** Set only if the timeout is not a whole number of seconds. */
    @Nullable
    Integer timeoutMillis() {
        return timeoutMillis;
    }

    boolean isForWholePath() {
        return wholePath;
    }

    @Nullable
    RouteRules rules() {
        return rules.isEmpty() ? null : RulesJson.read(rules.toString());
    }
}
