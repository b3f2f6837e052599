// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.application.ZoneLookup;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.compose.Build;
import net.statemesh.cli.compose.ComposeProject;
import net.statemesh.cli.compose.Stack;
import net.statemesh.cli.compose.Translation;
import net.statemesh.cli.compose.Workload;
import net.statemesh.cli.deploy.DeployFiles;
import net.statemesh.cli.deploy.DeployRequest;
import net.statemesh.cli.deploy.FileSettings;

/**
 * One deploy of a template under a name. The generated values are in the Secret {@code template.NAME}. It outlives the
 * applications, because their volumes do, and those are useless with other passwords.
 */
public final class TemplateInstance implements DeployFiles {
    private static final String LABEL = ApiGroup.GROUP + "/template";
    private static final String PREFIX = "template.";
    private static final int SECRET_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final DeployFiles files;
    private final Runnable storeSecrets;

    private TemplateInstance(DeployFiles files, Runnable storeSecrets) {
        this.files = files;
        this.storeSecrets = storeSecrets;
    }

    /**
     * Generates the secrets of a new instance. Only a deploy stores them, and it fails if another was faster.
     * A template that would add a secret to an existing instance, or change one of its images, is refused.
     */
    public static DeployRequest request(ApiClient api, String project, Template template, String name) {
        Optional<JsonNode> stored = api.find(path(project, name));
        ZoneSettings zone = ZoneLookup.settings(api);
        if (stored.isPresent()) {
            requireSameTemplate(stored.get(), template, name);
            Map<String, String> values = values(stored.get());
            requireSecrets(values, template, name);
            DeployFiles files = template.files(name, values, zone);
            Stack stack = Translation.of(
                    files.compose(), List.of(), null, zone, ZoneLookup.isEmbedded(api), (service, _) -> service);
            stack.workloads()
                    .forEach(workload -> api.find(ApiPaths.application(project, workload.name()))
                            .ifPresent(application -> requireSameImage(application, workload)));
            return DeployRequest.files(files, FileSettings.DEFAULT);
        }
        Map<String, String> values = new TreeMap<>();
        ObjectNode secret = TokenAccounts.object("v1", "Secret", PREFIX + name);
        secret.withObject("/metadata/labels").put(LABEL, template.name());
        for (String variable : template.secrets()) {
            String value = generate();
            values.put(variable, value);
            secret.withObject("/data").put(variable, value.getBytes(StandardCharsets.UTF_8));
        }
        Runnable store = () -> api.create(ApiPaths.secrets(project), secret);
        return DeployRequest.files(
                new TemplateInstance(template.files(name, values, zone), store), FileSettings.DEFAULT);
    }

    /** Returns the generated values of an instance, sorted by name. */
    public static Map<String, String> secrets(ApiClient api, String project, String name) {
        return values(api.find(path(project, name))
                .orElseThrow(() -> new StateMeshException(
                        ClientErrors.NOT_FOUND,
                        "No template has been deployed as '" + name + "' in project '" + project + "'.",
                        "statemesh apps list")));
    }

    private static void requireSameTemplate(JsonNode secret, Template template, String name) {
        String other = secret.at("/metadata/labels").path(LABEL).asText();
        if (!other.equals(template.name())) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The name '" + name + "' belongs to an instance of the template '" + other + "'.",
                    "choose another name",
                    "after you have deleted its applications and volumes: kubectl delete secret " + PREFIX + name);
        }
    }

    private static void requireSecrets(Map<String, String> values, Template template, String name) {
        List<String> missing = template.secrets().stream()
                .filter(secret -> !values.containsKey(secret))
                .toList();
        if (!missing.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The instance '" + name + "' was created without " + String.join(", ", missing)
                            + ". A new value could reset an account or make encrypted data unreadable.",
                    "to update only the image: statemesh deploy " + name + " --image REF",
                    "to apply the template, add the values that the application uses to the Secret " + PREFIX + name);
        }
    }

    private static void requireSameImage(JsonNode application, Workload workload) {
        String current = application.at("/spec/containers/0/image").asText();
        String wanted = workload.spec().containers().getFirst().image();
        if (workload.build() == null && !current.equals(wanted)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The application '" + workload.name() + "' runs " + current + ", but the template has " + wanted
                            + ". Another version could damage its data.",
                    "if that is a supported upgrade, back up the data and run this first: statemesh deploy "
                            + workload.name() + " --image " + wanted);
        }
    }

    private static String path(String project, String name) {
        Template.checkName(name);
        return ApiPaths.secrets(project) + "/" + PREFIX + name;
    }

    private static Map<String, String> values(JsonNode secret) {
        Map<String, String> values = new TreeMap<>(ApiObjects.texts(secret.path("data")));
        values.replaceAll((_, value) -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
        return values;
    }

    private static String generate() {
        byte[] bytes = new byte[SECRET_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    @Override
    public void beforeWriting() {
        storeSecrets.run();
    }

    @Override
    public Map<String, String> texts() {
        return files.texts();
    }

    @Override
    public List<String> notes() {
        return files.notes();
    }

    @Override
    public ComposeProject compose() {
        return files.compose();
    }

    @Override
    public BuiltImage build(Build build, BiFunction<BuildSource, BuildSettings, BuiltImage> builder) {
        return files.build(build, builder);
    }
}
