// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.source.BuildMethod;
import net.statemesh.api.source.SourceNames;
import net.statemesh.api.source.SourceSettings;
import net.statemesh.api.source.SourceSpec;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Builds;
import net.statemesh.cli.application.Credentials;
import net.statemesh.cli.application.ManagedApplications;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Conflicts;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.source.git.GitAddress;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * Creates or changes the Source of an application. A null value, or an empty list, keeps what the Source has.
 *
 * @param address without credentials, the stored ones are kept if the server is the same
 * @param secretEnv the secret variables that belong to {@code settings}
 */
public record SourceChange(
        GitAddress address,
        SourceSpec.@Nullable Trigger trigger,
        @Nullable BuildMethod method,
        @Nullable Map<String, String> variables,
        List<String> pullSecrets,
        @Nullable SourceSettings settings,
        Map<String, String> secretEnv) {
    private static final int WEBHOOK_SECRET_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final List<String> SECRET_FIELDS = List.of(
            "/spec/credentialsSecret", "/spec/webhookSecret", "/spec/variablesSecret", "/spec/settings/envSecret");

    /** Returns the Source. Changed values get new Secrets, so that no build sends a new token to the old server. */
    public JsonNode write(Applications applications, String name) {
        ApiClient api = applications.api();
        Sources sources = new Sources(api, applications.project());
        Optional<JsonNode> application = applications.byName(name);
        application.ifPresent(ManagedApplications::rejectChange);
        // The Source exists first, so that it owns its Secrets from their creation.
        JsonNode owner = Conflicts.retry(() -> sources.find(name)
                .orElseGet(() -> api.create(
                        Sources.path(sources.project()),
                        TokenAccounts.object(ApiGroup.API_VERSION, "Source", name)
                                .set("spec", location()))));
        Map<Map<String, String>, String> created = new HashMap<>();
        return Conflicts.retry(() -> {
            JsonNode before = sources.require(name);
            ObjectNode spec = changed(
                    before.path("spec").deepCopy(),
                    entries -> created.computeIfAbsent(entries, _ -> createSecret(sources, owner, entries)));
            ObjectNode patch = Json.object().set("spec", AppliedFields.difference(before.path("spec"), spec));
            ObjectNode metadata =
                    patch.putObject("metadata").set("resourceVersion", before.at("/metadata/resourceVersion"));
            application.ifPresent(found -> metadata.set("ownerReferences", Sources.ownedBy("Application", found)));
            JsonNode after = api.mergePatch(Sources.path(sources.project(), name), patch);
            deleteReplacedSecrets(sources, before, after);
            return after;
        });
    }

    private ObjectNode location() {
        return Json.object()
                .put("repository", address.url())
                .put("branch", address.ref())
                .put("folder", address.folder());
    }

    private ObjectNode changed(ObjectNode spec, Function<Map<String, String>, String> secrets) {
        if (!(address.user() + address.password()).isEmpty()) {
            spec.put(
                    "credentialsSecret",
                    secrets.apply(Map.of(
                            SourceNames.USERNAME_KEY, address.user(), SourceNames.PASSWORD_KEY, address.password())));
        } else if (!spec.path("repository").asText().startsWith(address.server() + "/")) {
            spec.remove("credentialsSecret");
        }
        spec.setAll(location());
        if (trigger != null) {
            spec.set("trigger", Json.tree(trigger));
        }
        if (trigger == SourceSpec.Trigger.WEBHOOK && !spec.has("webhookSecret")) {
            byte[] random = new byte[WEBHOOK_SECRET_BYTES];
            RANDOM.nextBytes(random);
            spec.put(
                    "webhookSecret",
                    secrets.apply(Map.of(SourceNames.WEBHOOK_KEY, HexFormat.of().formatHex(random))));
        } else if (trigger != null && trigger != SourceSpec.Trigger.WEBHOOK) {
            spec.remove("webhookSecret");
        }
        if (method != null) {
            spec.set("build", Json.tree(method));
        }
        if (variables != null) {
            spec.put("variablesSecret", variables.isEmpty() ? null : secrets.apply(variables));
        }
        if (!pullSecrets.isEmpty()) {
            spec.set("pullSecrets", Json.tree(pullSecrets));
        }
        if (settings != null) {
            ObjectNode first = Json.tree(settings);
            Map<String, String> credentials = Credentials.among(settings.env());
            if (first.get("env") instanceof ObjectNode plain) {
                plain.remove(credentials.keySet());
            }
            Map<String, String> secret = new HashMap<>(secretEnv);
            secret.putAll(credentials);
            spec.set("settings", secret.isEmpty() ? first : first.put("envSecret", secrets.apply(secret)));
        }
        return spec;
    }

    private static String createSecret(Sources sources, JsonNode source, Map<String, String> entries) {
        ObjectNode secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
        secret.set(
                "metadata",
                Builds.belongingTo(source)
                        .put("generateName", source.at("/metadata/name").asText() + "-git-"));
        entries.forEach((key, value) -> secret.withObject("/data").put(key, value.getBytes(UTF_8)));
        return sources.api()
                .create(ApiPaths.secrets(sources.project()), secret)
                .at("/metadata/name")
                .asText();
    }

    /** A Secret that the Source does not own is the user's, and stays. */
    private static void deleteReplacedSecrets(Sources sources, JsonNode before, JsonNode after) {
        secretsOf(before)
                .filter(name -> secretsOf(after).noneMatch(name::equals))
                .map(name -> ApiPaths.secrets(sources.project()) + "/" + ApiPaths.encode(name))
                .filter(path -> sources.api()
                        .find(path)
                        .filter(secret ->
                                secret.at("/metadata/ownerReferences/0/uid").equals(after.at("/metadata/uid")))
                        .isPresent())
                .forEach(sources.api()::delete);
    }

    private static Stream<String> secretsOf(JsonNode source) {
        return SECRET_FIELDS.stream().map(field -> source.at(field).asText()).filter(name -> !name.isEmpty());
    }

    /** Omits the values, which can be secret. */
    @Override
    public String toString() {
        return "SourceChange[" + address + "]";
    }
}
