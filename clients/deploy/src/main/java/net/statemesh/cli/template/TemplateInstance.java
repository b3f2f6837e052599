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
import net.statemesh.cli.compose.Workload;
import net.statemesh.cli.deploy.DeployFiles;
import net.statemesh.cli.deploy.DeployRequest;
import net.statemesh.cli.deploy.FileSettings;
import net.statemesh.cli.deploy.TemplateSecret;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * One deploy of a template under a name. The generated values are in the Secret {@code template.NAME}. It outlives the
 * applications, because their volumes do, and those are useless with other passwords.
 */
public final class TemplateInstance implements DeployFiles {
    private static final String LABEL = ApiGroup.GROUP + "/template";

    /** Marks a Secret that has an image annotation for every application that a deploy has written. */
    private static final String TRACKS_IMAGES = ApiGroup.GROUP + "/tracks-images";

    /** The image annotation of an application that exists, whose image can change without a deploy of the template. */
    private static final String DEPLOYED = "deployed";

    private static final int SECRET_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final TemplateSecret secret;
    private final Template template;
    private final @Nullable JsonNode stored;
    private final Map<String, String> values;
    private final DeployFiles files;

    /** The annotations that the deploy sets. {@link #check} chooses them. */
    private final ObjectNode annotations = Json.object();

    private TemplateInstance(TemplateSecret secret, Template template, @Nullable JsonNode stored) {
        this.secret = secret;
        this.template = template;
        this.stored = stored;
        this.values = stored == null ? new TreeMap<>() : values(stored);
        if (stored == null) {
            template.secrets().forEach(variable -> values.put(variable, generate()));
        }
        this.files = template.files(secret.instance(), values, ZoneLookup.settings(secret.api()));
    }

    /**
     * Generates the secrets of a new instance. Only a deploy stores them, and it fails if another was faster. A plan or
     * deploy is refused if it would give existing applications or data a new secret or another image.
     */
    public static DeployRequest request(ApiClient api, String project, Template template, String name) {
        Template.checkName(name);
        TemplateSecret secret = new TemplateSecret(api, project, name);
        Optional<JsonNode> stored = secret.find();
        stored.ifPresent(object -> {
            requireSameTemplate(secret, object, template);
            requireSecrets(secret, values(object), template);
        });
        return DeployRequest.files(new TemplateInstance(secret, template, stored.orElse(null)), FileSettings.DEFAULT);
    }

    /** Returns the generated values of an instance, sorted by name. */
    public static Map<String, String> secrets(ApiClient api, String project, String name) {
        Template.checkName(name);
        TemplateSecret secret = new TemplateSecret(api, project, name);
        return values(secret.find()
                .orElseThrow(() -> new StateMeshException(
                        ClientErrors.NOT_FOUND,
                        "No template has been deployed as '" + name + "' in project '" + project + "', or its Secret "
                                + secret.name() + " was deleted.",
                        "statemesh apps list")));
    }

    private static void requireSameTemplate(TemplateSecret secret, JsonNode object, Template template) {
        String other = object.at("/metadata/labels").path(LABEL).asText();
        if (other.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The Secret " + secret.name() + " lacks the label that names its template.",
                    "if it belongs to this template: " + kubectl("label", secret) + " --overwrite " + LABEL + "="
                            + template.name(),
                    "otherwise, choose another name");
        }
        if (!other.equals(template.name())) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The name '" + secret.instance() + "' belongs to an instance of the template '" + other + "'.",
                    "choose another name",
                    startOver(secret));
        }
    }

    private static void requireSecrets(TemplateSecret secret, Map<String, String> values, Template template) {
        List<String> missing = template.secrets().stream()
                .filter(variable -> values.getOrDefault(variable, "").isBlank())
                .toList();
        if (!missing.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The Secret " + secret.name() + " has no value for " + String.join(", ", missing)
                            + ". A new value could reset an account or make encrypted data unreadable.",
                    "to update only the image: statemesh deploy " + secret.instance() + " --image REF",
                    "to apply the template, add the values that the application uses to the Secret",
                    startOver(secret));
        }
    }

    private static String startOver(TemplateSecret secret) {
        return "to start over, delete the instance's applications and volumes, and then: " + kubectl("delete", secret);
    }

    private static String kubectl(String verb, TemplateSecret secret) {
        return "kubectl " + verb + " secret " + secret.name() + " -n " + secret.project();
    }

    @Override
    public void check(Stack stack) {
        InstanceObjects present = InstanceObjects.read(secret.api(), secret.project(), stack);
        if (stored == null) {
            requireNothing(present.descriptions());
        }
        annotations.removeAll().put(TRACKS_IMAGES, "true");
        for (Workload workload : stack.workloads()) {
            String current = present.images().get(workload.name());
            String key = TemplateSecret.imageAnnotation(workload.name());
            if (current != null) {
                requireSameImage(workload, current);
                annotations.put(key, DEPLOYED);
            } else if (present.hasData()) {
                requireLastImage(workload);
            } else if (!annotation(key).isEmpty()) {
                // The recorded image says nothing about the volumes that this deploy creates.
                annotations.putNull(key);
            }
        }
    }

    private void requireNothing(List<String> present) {
        if (!present.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The Secret " + secret.name() + " is missing, but the instance '" + secret.instance()
                            + "' has applications or volumes. New secrets could reset an account or make encrypted"
                            + " data unreadable.",
                    present,
                    List.of(
                            "to keep the data, restore the Secret from a file with the NAME=VALUE lines of the old secrets:"
                                    + " kubectl create secret generic " + secret.name() + " -n " + secret.project()
                                    + " --from-env-file FILE",
                            "to start over, delete these objects, or choose another name"));
        }
    }

    private static void requireSameImage(Workload workload, String current) {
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

    /** This also applies to an application without a volume, because it can migrate the database of another. */
    private void requireLastImage(Workload workload) {
        String key = TemplateSecret.imageAnnotation(workload.name());
        String last = annotation(key);
        String wanted = workload.spec().containers().getFirst().image();
        boolean isNew =
                last.isEmpty() && (stored == null || !annotation(TRACKS_IMAGES).isEmpty());
        if (isNew || workload.build() != null || last.equals(wanted)) {
            return;
        }
        throw new StateMeshException(
                CliErrors.USAGE,
                (last.isEmpty() || last.equals(DEPLOYED)
                                ? "The last image of the application '" + workload.name() + "' is not recorded, and"
                                : "The deleted application '" + workload.name() + "' last ran " + last + ", but")
                        + " the template has " + wanted + ". Another version could damage the instance's data.",
                "if that is the same version or a supported upgrade, back up the data and run this first: "
                        + kubectl("annotate", secret) + " --overwrite " + key + "=" + wanted,
                "to start over, delete the instance's volumes, or choose another name");
    }

    private String annotation(String key) {
        return stored == null
                ? ""
                : stored.at("/metadata/annotations").path(key).asText();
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
        if (stored != null) {
            secret.annotate(annotations);
            return;
        }
        ObjectNode object = TokenAccounts.object("v1", "Secret", secret.name());
        object.withObject("/metadata/labels").put(LABEL, template.name());
        object.withObject("/metadata").set("annotations", annotations);
        values.forEach(
                (variable, value) -> object.withObject("/data").put(variable, value.getBytes(StandardCharsets.UTF_8)));
        secret.api().create(ApiPaths.secrets(secret.project()), object);
    }

    @Override
    public void afterWriting(String application) {
        String key = TemplateSecret.imageAnnotation(application);
        if (!annotations.path(key).asText().equals(DEPLOYED)) {
            secret.annotate(Json.object().put(key, DEPLOYED));
        }
    }

    @Override
    public boolean backsUpVolumes() {
        return true;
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
