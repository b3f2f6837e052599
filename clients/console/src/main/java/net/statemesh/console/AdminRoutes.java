// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.SignInSetting;
import net.statemesh.api.access.SignInSettings;
import net.statemesh.api.project.NameReuse;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.validation.ProjectValidation;
import net.statemesh.cli.access.CreatedAccounts;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.access.Users;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.http.Json;
import net.statemesh.console.login.Caller;
import net.statemesh.console.zone.Changes;
import net.statemesh.console.zone.ZoneAccess;

/** Changes users, quotas and sign-in settings with the administrator's own token, and with the checks of the CLI. */
record AdminRoutes(ApiClient api) {
    static final String PREFIX = "/api/admin/";

    private static final Pattern PATH = Pattern.compile(PREFIX + "([a-z-]+/?)([a-z0-9-]{0,63})");
    private static final List<String> COUNTS = List.of("pods", "applications");
    private static final List<String> QUANTITIES = List.of("cpu", "memory", "storage", "images");

    static void serve(ZoneAccess zone, Exchange exchange, Caller caller) {
        if (!caller.administrator()) {
            throw LoginErrors.error(ConsoleErrors.FORBIDDEN, "Only the zone's administrator may do this.");
        }
        Changes.complete(() -> {
            try (ApiClient api = zone.as(caller.name(), caller.token())) {
                exchange.send(new AdminRoutes(api).respond(exchange));
            }
        });
    }

    private JsonNode respond(Exchange exchange) {
        Matcher path = PATH.matcher(exchange.path());
        return switch (path.matches() ? exchange.method() + " " + path.group(1) : "") {
            case "GET users" -> Json.items(new Users(api).all().stream().<JsonNode>map(Json.MAPPER::valueToTree));
            case "POST users" -> addUser(exchange.smallJson());
            case "DELETE users/" -> revokeUser(path.group(2));
            case "GET sign-in" -> settings();
            case "PATCH sign-in" -> changeSettings(exchange.json());
            case "PATCH quotas/" -> changeQuota(path.group(2), exchange.smallJson());
            default -> throw ConsoleErrors.notFound("such path");
        };
    }

    private JsonNode addUser(JsonNode request) {
        String name = Json.name(request, "name");
        Duration valid = Duration.ofDays(Json.number(request, "days", TokenAccounts.MAX_DAYS));
        Users users = new Users(api);
        boolean renews = request.path("renew").asBoolean();
        if (Users.isReserved(name) || (!renews && users.find(name).isPresent())) {
            throw LoginErrors.error(ClientErrors.CONFLICT, "The name '" + name + "' is taken.", "choose another name");
        }
        if (!renews) {
            NameReuse reuse = new NameReuse(api::list, api::mergePatch);
            reuse.problem(name).ifPresent(sentence -> {
                throw LoginErrors.error(
                        ClientErrors.CONFLICT,
                        sentence,
                        "choose another name, or for the same person run: statemesh users add " + name
                                + " --reuse-name");
            });
            reuse.assign(name, false);
        }
        TokenAccounts.Issued issued = renews ? users.renew(name, valid) : users.add(name, valid);
        return Json.object().put("token", issued.bearer()).put("expires", issued.expires());
    }

    /** An interrupted revocation can be repeated, although its user is already gone. */
    private JsonNode revokeUser(String name) {
        Users users = new Users(api);
        CreatedAccounts created = new CreatedAccounts(api, name);
        boolean exists = users.find(name).isPresent();
        ObjectNode result = Json.object().put("blocked", exists && users.revoke(name));
        List<JsonNode> accounts = created.find(false);
        if (!exists && accounts.isEmpty()) {
            throw ConsoleErrors.notFound("user '" + name + "'");
        }
        accounts.stream().map(created::revoke).forEach(result.putArray("revoked")::add);
        return result;
    }

    /** Invalid values are returned as they are stored, so that the administrator can correct them. */
    private JsonNode settings() {
        Map<String, String> stored = UserObjects.storedSettings(api);
        ObjectNode values = Json.object();
        Stream.of(SignInSetting.values())
                .forEach(setting -> values.put(setting.key(), stored.getOrDefault(setting.key(), setting.fallback())));
        return values;
    }

    private JsonNode changeSettings(JsonNode request) {
        JsonNode changes = request.path("settings");
        Optional<String> secret =
                request.has("oidcSecret") ? Optional.of(Json.text(request, "oidcSecret")) : Optional.empty();
        UserObjects.changeSettings(
                api,
                data -> changes.fieldNames().forEachRemaining(key -> {
                    String value = Json.text(changes, key);
                    data.compute(SignInSetting.of(key).key(), (_, _) -> value.isEmpty() ? null : value);
                }));
        secret.ifPresent(text -> UserObjects.changeProviderCredentials(
                api, Json.object().put(SignInSettings.CLIENT_SECRET, text.getBytes(UTF_8))));
        return settings();
    }

    private JsonNode changeQuota(String project, JsonNode request) {
        ObjectNode patch = Json.object();
        ObjectNode quota = patch.withObject("/spec/quota");
        request.fieldNames().forEachRemaining(field -> putLimit(quota, field, Json.text(request, field)));
        ProjectValidation.check(Json.MAPPER.convertValue(patch.get("spec"), ProjectSpec.class)).stream()
                .findFirst()
                .ifPresent(wrong -> {
                    throw ConsoleErrors.invalid(wrong.field().replace("spec.quota.", ""), wrong.accepted());
                });
        return api.mergePatch(ApiPaths.project(project), patch);
    }

    private static void putLimit(ObjectNode quota, String field, String value) {
        boolean isCount = COUNTS.contains(field);
        if (!isCount && !QUANTITIES.contains(field)) {
            throw ConsoleErrors.notFound("quota '" + field + "'");
        } else if (value.isEmpty()) {
            quota.putNull(field);
        } else if (isCount && value.matches("\\d{1,6}")) {
            quota.put(field, Integer.parseInt(value));
        } else if (!isCount && value.matches("\\d{1,6}(\\.\\d{1,3})?" + (field.equals("cpu") ? "m?" : "([MGT]i?)?"))) {
            quota.put(field, value);
        } else {
            throw ConsoleErrors.invalid(
                    field, isCount ? "a whole number" : "an amount such as 2 or 500m for CPU, and 4Gi for a size");
        }
    }
}
