// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import net.statemesh.api.Annotations;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.GivenSecrets;
import net.statemesh.cli.application.ImageSource;
import net.statemesh.cli.application.ManagedApplications;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.client.Conflicts;
import net.statemesh.images.StaticSite;

/**
 * Deploys one application from an image or from sources, with the given settings on top of those that it has. The name
 * is validated before the build, and the spec after it.
 */
record SettingsDeployment(
        DeployContext context, DeployMode mode, DeployRequest.OfApplication request, WriteGuard guard) {
    ApplicationResult run() {
        Applications applications = context.applications();
        String name = request.name();
        DeployedImages images = new DeployedImages(context);
        // Settings remove a guard only by naming it.
        Deployment deployment = new Deployment(context, mode.accepting(Loss.GUARD), images);
        deployment.checkName(name);
        Optional<BuiltImage> built = Optional.ofNullable(request.source()).map(this::build);
        built.ifPresent(found -> images.know(found.image(), found.volumes()));
        Optional<BuiltImage.Detected> detected = built.map(BuiltImage::detected);
        AppSettings settings = detected.map(found -> withPort(found.port())).orElse(request.settings());
        AtomicBoolean exists = new AtomicBoolean();
        // The application is read after the build, and again after a conflict, so that no concurrent change is lost.
        BooleanSupplier readAgain =
                () -> exists.get() ? !mode.onlyNew() : applications.byName(name).isPresent();
        ApplicationResult result = Conflicts.retryWhile(readAgain, () -> {
            Optional<JsonNode> before = applications.byName(name);
            exists.set(before.isPresent());
            before.ifPresent(ManagedApplications::rejectChange);
            String image = built.map(BuiltImage::image)
                    .or(() -> Optional.ofNullable(request.image()))
                    .or(() -> before.map(object ->
                            Statuses.spec(object).containers().getFirst().image()))
                    .orElseThrow(() -> needsSource(name));
            GivenSecrets secrets = new GivenSecrets(applications, name);
            ApplicationSpec changed = guard.admit(before) == WriteGuard.Scope.IMAGE
                    ? SpecChange.withImage(Statuses.spec(before.orElseThrow()), image, detected)
                    : SpecChange.apply(name, before.map(Statuses::spec), image, settings, detected, secrets::place);
            ApplicationSpec spec = images.withVolumes(
                    name, before, request.image() == null ? changed : images.withNamedTag(before, changed));
            built.ifPresent(found -> warnOfBuildVariables(found, spec));
            return deployment.replace(name, before, spec, annotations(built, before), secrets::write);
        });
        return detected.map(found -> result.withBuild(found.plan())).orElse(result);
    }

    private void warnOfBuildVariables(BuiltImage built, ApplicationSpec spec) {
        BuiltImage.Detected detected = built.detected();
        BuildVariables.warnings(
                        spec,
                        detected == null
                                ? ""
                                : detected.plan().path("dockerfile").asText(),
                        request.build().arguments().keySet())
                .forEach(context.listener()::progress);
    }

    private Map<String, String> annotations(Optional<BuiltImage> built, Optional<JsonNode> before) {
        if (mode.dryRun() || built.isEmpty() || !(request.source() instanceof BuildSource.Git git)) {
            return Map.of();
        }
        ImageSource source = new ImageSource(
                built.get().image(),
                git.address().toString(),
                built.get().commit(),
                request.build().arguments().entrySet().stream()
                        .filter(variable -> !variable.getValue().isEmpty())
                        .map(Map.Entry::getKey)
                        .toList(),
                built.get().exposedPorts());
        return Map.of(Annotations.SOURCES, source.addedTo(before.orElse(MissingNode.getInstance())));
    }

    private BuiltImage build(BuildSource source) {
        Applications applications = context.applications();
        Optional<JsonNode> existing = applications.byName(request.name());
        existing.ifPresent(ManagedApplications::rejectChange);
        Optional<ApplicationSpec> before = existing.map(Statuses::spec);
        BuildRequest build = new BuildRequest(
                applications.project(),
                request.name(),
                source,
                request.build(),
                SpecChange.port(before, request.settings()).orElse(null));
        if (mode.dryRun()) {
            return context.builder().preview(build, context.listener());
        }
        BuiltImage built = context.builder().build(build, context.listener());
        if (request.settings().port() == null
                && before.map(spec -> spec.entrypoints().isEmpty()).orElse(true)) {
            offerPorts(built.exposedPorts());
        }
        return built;
    }

    private void offerPorts(List<Integer> ports) {
        if (!ports.isEmpty()) {
            context.listener()
                    .progress("  the image listens on port "
                            + ports.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ": --port "
                            + (ports.size() == 1 ? ports.getFirst() : "PORT") + " gives it a URL");
        }
    }

    private AppSettings withPort(int listensOn) {
        AppSettings settings = request.settings();
        if (listensOn == 0) {
            return settings;
        }
        if (settings.port() != null && settings.port() != listensOn) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--port is '" + settings.port() + "': a static site uses port " + StaticSite.PORT + ".",
                    "statemesh apps deploy " + request.name() + " --path DIR");
        }
        return settings.withPort(listensOn);
    }

    private static StateMeshException needsSource(String name) {
        return new StateMeshException(
                CliErrors.USAGE,
                "'" + name + "' does not exist yet, so it needs --image, --path or -f.",
                "statemesh apps deploy " + name + " --image REF --port 8080",
                "statemesh apps deploy " + name + " --path DIR");
    }
}
