// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.application.ProbeSpec;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.price.ServiceSizes;
import net.statemesh.api.route.RouteRules;

/** Builds the Application of a project's object server, and interprets its status. */
public final class ServerBlueprint {
    /** The entry of the server's Secret that authenticates the master. */
    public static final String TOKEN_KEY = "token";

    /** The entry with the certificate and the key for clients that require TLS, such as the backups of databases. */
    public static final String TLS_KEY = "tls.pem";

    /** The entry with the certificate that those clients trust. */
    public static final String AUTHORITY_KEY = "ca.crt";

    private static final String DATA = "/data";
    private static final String TOKEN_FILE = "/run/objects/token";
    private static final String TLS_FILE = "/run/objects/tls.pem";
    private static final int DRAIN_SECONDS = 1;
    private static final int GRACE_SECONDS = 10;

    private static final List<String> COMMAND = List.of(
            "/opt/java/bin/java",
            "-XX:+UseSerialGC",
            "-Xms24m",
            "-Xmx160m",
            "-Xmn16m",
            "-XX:MaxDirectMemorySize=96m",
            "-Xss512k",
            "-XX:-UsePerfData",
            "-XX:+ExitOnOutOfMemoryError",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-cp",
            "/opt/statemesh/lib/*",
            "net.statemesh.objects.Main");

    /** The largest upload of S3, with space for the framing of a signed stream. */
    private static final long MAX_BODY_BYTES = VolumeGrowth.MAX_WRITE_BYTES + (256L << 20);

    /** The server responds to the copy of a large object only when it is complete. */
    private static final int RESPONSE_SECONDS = 900;

    private static final RouteRules RULES = new RouteRules(
            List.of(),
            null,
            RESPONSE_SECONDS,
            null,
            List.of(),
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            Map.of(),
            MAX_BODY_BYTES,
            null);

    private ServerBlueprint() {}

    /**
     * Returns the spec. Adding or removing a bucket changes only its entrypoints, which does not restart the server.
     *
     * @param restartNonce changes with the token and the certificate, which a running pod would not see
     */
    public static ApplicationSpec spec(String image, String host, List<Bucket> buckets, String restartNonce) {
        ContainerSpec container = ContainerSpec.of("objects", image)
                .withCommand(COMMAND, List.of())
                .withEnv(List.of(
                        EnvVariable.of("OBJECTS_DATA", DATA),
                        EnvVariable.of("OBJECTS_TOKEN_FILE", TOKEN_FILE),
                        EnvVariable.of("OBJECTS_TLS_FILE", TLS_FILE)))
                .withResources(ServiceSizes.OBJECT_SERVER)
                .withPorts(List.of(PortSpec.tcp(ObjectServerNames.PORT)))
                .withProbes(ProbeSpec.tcp(ObjectServerNames.PORT, 1), null, null);
        return ApplicationSpec.of(container)
                .entrypoints(Stream.concat(Stream.of(host), buckets.stream().map(bucket -> bucket.name() + "." + host))
                        .map(name -> new Entrypoint(name, "/", Entrypoint.PathType.PREFIX, ObjectServerNames.PORT)
                                .withRules(RULES))
                        .toList())
                .volumes(List.of(new Mounts.Volume(ObjectServerNames.NAME, DATA, null, null, false)))
                .secrets(List.of(
                        new Mounts.Secret(
                                TOKEN_FILE, new EnvVariable.SecretKey(ObjectServerNames.NAME, TOKEN_KEY), "0444"),
                        new Mounts.Secret(
                                TLS_FILE, new EnvVariable.SecretKey(ObjectServerNames.NAME, TLS_KEY), "0444")))
                .restartNonce(restartNonce)
                .drainSeconds(DRAIN_SECONDS)
                .terminationGracePeriodSeconds(GRACE_SECONDS)
                .progressDeadlineSeconds(ApplicationSpec.MAX_PROGRESS_DEADLINE_SECONDS)
                // An earlier version may not be able to open the data of a later one.
                .automaticRollback(false)
                .build();
    }

    /** Whether the Application has the object server's label, which a user can also write. */
    public static boolean isServer(Application application) {
        return Absent.map(application.getMetadata().getLabels()).containsKey(ObjectServerNames.LABEL);
    }

    /** Whether the Application's status grants the hosts of a bucket. */
    public static boolean routes(Application application, String host, Bucket bucket) {
        return application.state().hosts().containsAll(List.of(host, bucket.name() + "." + host));
    }

    /** Returns why the server has no ready replica, or why its spec was rejected. */
    public static Obstacle obstacleOf(Application application) {
        return problemOf(application)
                .map(condition -> new Obstacle(
                        condition.reason(),
                        "The object server " + ObjectServerNames.NAME + " is not running: " + condition.message()))
                .orElseGet(() -> Obstacle.server("The object server is starting."));
    }

    /** Returns the condition that keeps an application from serving, unless it is merely starting. */
    public static Optional<Condition> problemOf(Application application) {
        return Stream.of(ConditionTypes.ACCEPTED, ConditionTypes.SERVING)
                .flatMap(type -> application.state().condition(type).stream())
                .filter(condition -> !condition.holds() && !isStarting(condition))
                .findFirst();
    }

    private static boolean isStarting(Condition condition) {
        return List.of(Reason.PORT_NOT_LISTENING, Reason.PROBE_FAILED, Reason.WAITING_FOR_READINESS)
                .contains(condition.reason());
    }
}
