// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.cli.application.Statuses;

/**
 * A service's Application with what other commands have attached to it, such as a database, an entrypoint or a
 * schedule. An annotation lists the digests of all that the file has declared, and only these parts go when the file
 * drops them. It includes earlier versions of the file, because a rollback brings their parts back. Pure.
 *
 * @param kept the labels of the parts that the file does not declare
 */
public record Attachments(ObjectNode application, List<String> kept) {
    static final String DECLARED = ApiGroup.GROUP + "/compose-declared";

    /** More than the parts of one spec, and far below the size limit of annotations. */
    private static final int MAX_DIGESTS = 2_000;

    /** Every spec has these fields, and a compose file has no key for them. */
    private static final Set<String> NOT_THE_FILES = Set.of("priority", "drainSeconds", "automaticRollback");

    /** Without the annotation, these are taken for attached: a file cannot declare them, or they hold data. */
    private static final Set<String> PRESUMED = Set.of(
            "containers",
            "initContainers",
            "livenessProbe",
            "startupProbe",
            "schedules",
            "releaseCommand",
            "placement",
            "requirements",
            "autoscaling",
            "restartNonce",
            "volumes",
            "shared");

    /** Combines the Application that the file describes with the one that is deployed. */
    public static Attachments of(ObjectNode translated, Optional<JsonNode> deployed) {
        List<SpecPart> declared = SpecPart.of(Statuses.spec(translated));
        List<SpecPart> live = deployed.map(Statuses::spec).map(SpecPart::of).orElse(List.of());
        Set<String> digests = new LinkedHashSet<>();
        declared.forEach(part -> digests.add(part.digest()));
        deployed.ifPresent(application -> digests.addAll(declaredEarlier(application, live)));

        List<SpecPart> attached = live.stream()
                // A canary belongs to one release.
                .filter(part ->
                        !digests.contains(part.digest()) && !part.field().equals("canaryPercent"))
                .toList();
        List<SpecPart> parts = new ArrayList<>();
        for (SpecPart part : declared) {
            parts.add(live.stream()
                    .filter(part::competesWith)
                    .findFirst()
                    .map(rival -> merged(part, rival))
                    .orElse(part));
        }
        live.stream()
                .filter(part -> attached.contains(part) || attached.stream().anyMatch(other -> routesTo(other, part)))
                .filter(part -> declared.stream().noneMatch(part::competesWith))
                .forEach(parts::add);

        ObjectNode application = translated.deepCopy().set("spec", Statuses.tree(SpecPart.join(parts)));
        application
                .withObject("/metadata/annotations")
                .put(DECLARED, digests.stream().limit(MAX_DIGESTS).collect(Collectors.joining(" ")));
        return new Attachments(
                application,
                parts.stream()
                        .filter(part -> !declared.contains(part))
                        .map(SpecPart::label)
                        .distinct()
                        .toList());
    }

    private static List<String> declaredEarlier(JsonNode application, List<SpecPart> live) {
        JsonNode recorded = application.at("/metadata/annotations").path(DECLARED);
        return recorded.isTextual()
                ? List.of(recorded.asText().split(" ", -1))
                : live.stream()
                        .filter(part -> !isPresumedAttached(part))
                        .map(SpecPart::digest)
                        .toList();
    }

    private static boolean isPresumedAttached(SpecPart part) {
        if (part.field().equals("entrypoints")) {
            Entrypoint entrypoint = part.as(Entrypoint.class);
            return !entrypoint.withRules(null).equals(Entrypoint.toPort(entrypoint.port()));
        }
        return PRESUMED.contains(part.field()) || readsAStore(part);
    }

    /** The file wins, except over a database or bucket, and over what it has no key for. */
    private static SpecPart merged(SpecPart declared, SpecPart live) {
        if (declared.field().equals("entrypoints")) {
            return live.with(live.as(Entrypoint.class)
                    .withPort(declared.as(Entrypoint.class).port()));
        }
        return NOT_THE_FILES.contains(live.field()) || readsAStore(live) ? live : declared;
    }

    private static boolean readsAStore(SpecPart part) {
        if (!part.field().equals("env")) {
            return false;
        }
        EnvVariable variable = part.as(EnvVariable.class);
        return variable.secret() != null
                && (BucketSecret.isSourceOf(variable)
                        || DatabaseSecret.databaseOf(variable.secret().name()).isPresent());
    }

    private static boolean routesTo(SpecPart entrypoint, SpecPart port) {
        return entrypoint.field().equals("entrypoints")
                && port.field().equals("ports")
                && entrypoint.value().path("port").equals(port.value().path("port"));
    }
}
