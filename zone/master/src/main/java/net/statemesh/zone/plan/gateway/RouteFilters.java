// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.text.ParseException;
import java.util.List;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import org.jspecify.annotations.Nullable;

/** The filters and timeouts of one rule of a route, as rules of the router. IllegalArgumentException for what it cannot do. */
final class RouteFilters {
    private static final int REDIRECT_STATUS = 302;
    private static final int HTTPS_PORT = 443;
    private static final long MILLIS_PER_SECOND = 1000;
    private static final String HTTPS = "https";

    private final ObjectNode rules = JsonNodeFactory.instance.objectNode();
    private final String matchedPath;
    private boolean wholePath;
    private boolean onlyLeadsToHttps;

    RouteFilters(JsonNode rule, String matchedPath) {
        this.matchedPath = matchedPath;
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
            case "RequestRedirect" -> redirect(filter.path("requestRedirect"));
            case "URLRewrite" -> rewrite(filter.path("urlRewrite"));
            case "CORS" -> cors(filter.path("cors"));
            default ->
                throw new IllegalArgumentException(
                        "a filter is " + type
                                + ": accepted are RequestHeaderModifier, ResponseHeaderModifier, RequestRedirect, URLRewrite and CORS");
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

    private void redirect(JsonNode redirect) {
        String scheme = redirect.path("scheme").asText(HTTPS);
        String origin = "";
        if (redirect.has("hostname")) {
            origin = scheme + "://" + redirect.path("hostname").asText()
                    + (redirect.has("port") ? ":" + redirect.path("port").asInt() : "");
        } else if (!scheme.equals(HTTPS) || redirect.path("port").asInt(HTTPS_PORT) != HTTPS_PORT) {
            throw new IllegalArgumentException(
                    "a redirect has no hostname: accepted without one is the scheme https, at its usual port");
        }
        onlyLeadsToHttps = origin.isEmpty() && !redirect.has("path");
        rules.putObject("redirect")
                .put("to", origin + (redirect.has("path") ? path(redirect.path("path")) : matchedPath))
                .put("status", redirect.path("statusCode").asInt(REDIRECT_STATUS));
    }

    private String path(JsonNode modifier) {
        wholePath = modifier.path("type").asText().equals("ReplaceFullPath");
        String path = modifier.path(wholePath ? "replaceFullPath" : "replacePrefixMatch")
                .asText();
        // a prefix is one of whole elements, with or without the slash at its end
        String meant = wholePath ? path : path.replaceFirst("/$", "");
        return meant.isEmpty() ? "/" : meant;
    }

    private void cors(JsonNode cors) {
        ObjectNode rule = rules.putObject("cors")
                .put("credentials", cors.path("allowCredentials").asBoolean());
        cors.path("allowOrigins").forEach(rule.putArray("origins")::add);
        cors.path("exposeHeaders").forEach(rule.putArray("exposeHeaders")::add);
        // the router takes an empty list for all, and the Gateway API for those that every page may use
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
            rules.put(
                    "timeoutSeconds",
                    seconds == 0 ? RouteRules.MAX_TIMEOUT_SECONDS : Math.min(seconds, RouteRules.MAX_TIMEOUT_SECONDS));
        } catch (ParseException e) {
            throw new IllegalArgumentException("a timeout is '" + written + "': accepted is a duration such as 30s", e);
        }
    }

    /** Routers do that for every request in plain HTTP; over HTTPS it would lead to itself. */
    boolean onlyLeadsToHttps() {
        return onlyLeadsToHttps;
    }

    boolean isForWholePath() {
        return wholePath;
    }

    @Nullable
    RouteRules rules() {
        return rules.isEmpty() ? null : RulesJson.read(rules.toString());
    }
}
