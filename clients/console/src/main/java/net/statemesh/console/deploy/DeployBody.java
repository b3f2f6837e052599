// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.source.SourceSettings;
import net.statemesh.api.source.SourceSpec;
import net.statemesh.cli.application.RegistryLogin;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.compose.ComposeProject;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.deploy.DeployRequest;
import net.statemesh.cli.deploy.DeployResult;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.deploy.FileSettings;
import net.statemesh.cli.deploy.Loss;
import net.statemesh.cli.deploy.Upload;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.git.GitAddress;
import net.statemesh.cli.template.TemplateCatalog;
import net.statemesh.cli.template.TemplateInstance;
import net.statemesh.console.http.ConsoleErrors;
import org.jspecify.annotations.Nullable;

/** Turns the body of a plan or a deploy into a request of the deploy library. */
final class DeployBody {
    private static final int MAX_COMPOSE_BYTES = 128 << 10;
    private static final String COMPOSE_FILE = "compose.yaml";
    private static final List<String> OF_COMPOSE =
            List.of("compose", "name", "files", "variables", "onlyNew", "removeGuards", "replaceVolumes");
    private static final List<String> OF_APPLICATION = List.of(
            "name",
            "image",
            "git",
            "gitUser",
            "gitToken",
            "trigger",
            "buildEnv",
            "registry",
            "databases",
            "port",
            "replicas",
            "cpu",
            "memory",
            "env",
            "secretEnv",
            "unsetEnv",
            "volumes",
            "removeGuards",
            "replaceVolumes",
            "onlyNew");
    private static final List<String> OF_VOLUME = List.of("name", "path", "size", "storageClass");

    /** A request whose fields have the right types. */
    interface Order {
        /** Writes nothing. */
        DeployRequest request(ApiClient api, String project);

        default DeployResult deploy(ApiClient api, String project, DeployListener listener) {
            return Deployer.inServer(api, project, listener).deploy(request(api, project));
        }
    }

    private DeployBody() {}

    static Order parse(JsonNode body) {
        if (body.has("template")) {
            return template(new RequestFields(body, "", List.of("template", "name", "onlyNew")));
        }
        if (SettingEdits.areIn(body)) {
            return (_, _) -> SettingEdits.parse(body);
        }
        boolean isCompose = body.has("compose");
        RequestFields fields = new RequestFields(body, "", isCompose ? OF_COMPOSE : OF_APPLICATION);
        DeployOptions options =
                new DeployOptions(fields.flag("onlyNew"), true, DeployOptions.DEFAULT.timeout(), accepted(fields));
        if (!isCompose) {
            return application(body, fields, options);
        }
        DeployRequest request = compose(fields).with(options);
        return (_, _) -> request;
    }

    private static Set<Loss> accepted(RequestFields fields) {
        Set<Loss> accepted = EnumSet.noneOf(Loss.class);
        if (fields.flag("removeGuards")) {
            accepted.add(Loss.GUARD);
        }
        if (fields.flag("replaceVolumes")) {
            accepted.add(Loss.VOLUME);
        }
        return accepted;
    }

    private static Order template(RequestFields fields) {
        DeployOptions options =
                new DeployOptions(fields.flag("onlyNew"), true, DeployOptions.DEFAULT.timeout(), Set.of());
        return (api, project) -> TemplateInstance.request(
                        api,
                        project,
                        new TemplateCatalog(api).find(fields.required("template")),
                        fields.required("name"))
                .with(options);
    }

    private static DeployRequest compose(RequestFields fields) {
        Map<String, byte[]> files = new HashMap<>();
        fields.textsByName("files").forEach((path, text) -> files.put(path, text.getBytes(UTF_8)));
        if (files.put(COMPOSE_FILE, fields.required("compose").getBytes(UTF_8)) != null) {
            throw ConsoleErrors.invalid("files", "without " + COMPOSE_FILE + ", which is the field 'compose'");
        }
        Map<String, String> variables = fields.textsByName("variables");
        if (files.values().stream().mapToLong(content -> content.length).sum()
                        + variables.values().stream().mapToLong(String::length).sum()
                > MAX_COMPOSE_BYTES) {
            throw new StateMeshException(
                    ConsoleErrors.TOO_LARGE,
                    "The compose file, its files and its variables exceed the console's limit of "
                            + (MAX_COMPOSE_BYTES >> 10) + " KiB.",
                    "statemesh deploy -f compose.yaml");
        }
        String name = fields.text("name");
        if (name != null) {
            if (!name.matches("[a-z0-9]([a-z0-9_-]{0,61}[a-z0-9])?")) {
                throw ConsoleErrors.invalid("name", "1 to 63 of a-z, 0-9, - and _, with a letter or digit at each end");
            }
            variables.put(ComposeProject.NAME_VARIABLE, name);
        }
        Upload upload = new Upload(files, Set.of(), variables);
        return DeployRequest.files(upload.files(List.of(COMPOSE_FILE)), FileSettings.DEFAULT);
    }

    private static Order application(JsonNode body, RequestFields fields, DeployOptions options) {
        String name = fields.required("name");
        String image = fields.text("image");
        String git = fields.text("git");
        Map<String, String> buildEnv = fields.textsByName("buildEnv");
        if (git == null && !buildEnv.isEmpty()) {
            throw ConsoleErrors.invalid("buildEnv", "empty unless 'git' is given");
        }
        for (String field : List.of("gitUser", "gitToken", "trigger")) {
            if (git == null && body.hasNonNull(field)) {
                throw ConsoleErrors.invalid(field, "absent unless 'git' is given");
            }
        }
        if (git != null && image != null) {
            throw ConsoleErrors.invalid("git", "absent if 'image' is given");
        }
        return new ApplicationOrder(
                name,
                image,
                git == null ? null : address(git, fields),
                trigger(fields.text("trigger")),
                body.hasNonNull("buildEnv") ? buildEnv : null,
                body.hasNonNull("registry") ? List.of(login(body.path("registry"))) : List.of(),
                settings(fields),
                fields.textsByName("secretEnv"),
                options);
    }

    private static GitAddress address(String git, RequestFields fields) {
        GitAddress address = GitAddress.parse(git);
        String token = Objects.toString(fields.text("gitToken"), "");
        return token.isBlank()
                ? address
                : address.withLogin(Objects.toString(fields.text("gitUser"), address.user()), token);
    }

    private static SourceSpec.@Nullable Trigger trigger(@Nullable String text) {
        if (text != null && !text.matches("None|Webhook|Poll")) {
            throw ConsoleErrors.invalid("trigger", "None, Webhook or Poll");
        }
        return text == null ? null : SourceSpec.Trigger.valueOf(text.toUpperCase(Locale.ROOT));
    }

    private static RegistryLogin login(JsonNode object) {
        RequestFields fields = new RequestFields(object, "registry.", List.of("server", "username", "password"));
        return RegistryLogin.of(fields.required("server"), fields.required("username"), fields.required("password"));
    }

    private static SourceSettings settings(RequestFields fields) {
        List<JsonNode> volumes = fields.list("volumes");
        return new SourceSettings(
                fields.number("port"),
                fields.number("replicas"),
                fields.text("cpu"),
                fields.text("memory"),
                fields.textsByName("env"),
                null,
                fields.texts("unsetEnv"),
                IntStream.range(0, volumes.size())
                        .mapToObj(index -> volume(volumes.get(index), "volumes[" + index + "]."))
                        .toList(),
                fields.texts("databases"),
                null);
    }

    private static Mounts.Volume volume(JsonNode object, String prefix) {
        RequestFields fields = new RequestFields(object, prefix, OF_VOLUME);
        return new Mounts.Volume(
                fields.required("name"),
                fields.required("path"),
                size(fields.text("size"), prefix + "size"),
                fields.text("storageClass"),
                false);
    }

    private static @Nullable Quantity size(@Nullable String text, String field) {
        if (text != null && !text.matches("\\d{1,15}(\\.\\d{1,9})?([KMGTP]i|[kMGTP])?")) {
            throw ConsoleErrors.invalid(field, "a size such as 500Mi or 10Gi");
        }
        return text == null ? null : new Quantity(text);
    }
}
