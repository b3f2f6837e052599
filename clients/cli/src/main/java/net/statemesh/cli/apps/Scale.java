// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.api.application.Phase;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.ApplicationValidation;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.application.Words;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code apps scale} sets a fixed replica count or configures autoscaling. */
@Command(mixinStandardHelpOptions = true)
public final class Scale extends ChangeVerb {
    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "REPLICAS",
            description = "0 to " + ApplicationSpec.MAX_REPLICAS + ". Turns autoscaling off.")
    private @Nullable Integer number;

    /** For compatibility with StateMesh's public CLI. */
    @Option(names = "--replicas", paramLabel = "N", hidden = true)
    private @Nullable Integer option;

    @Mixin
    private final AutoscaleFlags flags = new AutoscaleFlags();

    public Scale(Session session) {
        super(session);
    }

    @Override
    ObjectNode patchOf(ApplicationView application) {
        return flags.isGiven() ? byLoad(application) : fixed(application);
    }

    private ObjectNode byLoad(ApplicationView application) {
        if (number != null || option != null) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "REPLICAS is '" + (number == null ? option : number)
                            + "': give either a count or autoscaling options, not both.",
                    List.of(),
                    List.of("statemesh apps scale " + application.name() + " --min 1 --max 5 --requests 50"));
        }
        Autoscaling wanted = flags.over(application);
        if (wanted.equals(Statuses.spec(application.object()).autoscaling())) {
            return object();
        }
        // In a merge patch, null removes the fields that are no longer wanted.
        ObjectNode fields = object();
        application.object().at("/spec/autoscaling").fieldNames().forEachRemaining(fields::putNull);
        fields.setAll(Json.<ObjectNode>tree(wanted));
        return object().set("autoscaling", fields);
    }

    private ObjectNode fixed(ApplicationView application) {
        int replicas = replicas();
        ApplicationValidation.ofReplicas(Statuses.spec(application.object()), replicas)
                .ifPresent(violation -> {
                    throw new StateMeshException(
                            CliErrors.USAGE,
                            "REPLICAS is '" + replicas + "': the accepted value is " + violation.accepted() + ".",
                            List.of(),
                            List.of());
                });
        if (application.object().path("spec").has("autoscaling")) {
            return object().put("replicas", replicas).putNull("autoscaling");
        }
        int now = application.object().at("/spec/replicas").asInt(1);
        return now == replicas ? object() : object().put("replicas", replicas);
    }

    @Override
    Phase wanted(ApplicationView application) {
        return application.wantedReplicas() == 0 ? Phase.STOPPED : Phase.SERVING;
    }

    @Override
    boolean succeedsWhilePaused(ApplicationView before, ApplicationView after) {
        return mostReplicas(after) <= mostReplicas(before);
    }

    private static int mostReplicas(ApplicationView application) {
        ApplicationSpec spec = Statuses.spec(application.object());
        return spec.autoscaling() == null ? spec.replicas() : spec.autoscaling().maxReplicas();
    }

    @Override
    String done(ApplicationView application) {
        boolean stopped = application.object().at("/spec/stopped").asBoolean();
        Autoscaling autoscaling = Statuses.spec(application.object()).autoscaling();
        return (autoscaling == null
                        ? "scaled to " + Words.count(replicas(), "replica")
                        : "scales from " + AutoscaleFlags.describe(autoscaling))
                + (stopped ? " (it is stopped)" : "");
    }

    private int replicas() {
        Integer given = number == null ? option : number;
        if (given == null || given < 0 || given > ApplicationSpec.MAX_REPLICAS) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    (given == null ? "REPLICAS is missing" : "REPLICAS is '" + given + "'")
                            + ": the accepted value is a whole number from 0 to " + ApplicationSpec.MAX_REPLICAS + ".",
                    List.of(),
                    List.of(
                            "statemesh apps stop NAME to stop all replicas",
                            "--min, --max and a target for autoscaling"));
        }
        return given;
    }
}
