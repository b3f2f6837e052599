// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.database;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.api.SecretData;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.application.ProbeSpec;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.InheritedBackups;
import net.statemesh.databases.declaration.AgentContract;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.machine.Json;
import net.statemesh.machine.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * Builds the parts of a database. Only the Application has an owner reference, so that a cascading deletion cannot take
 * the data or the credentials of a database that is still in use.
 */
record DatabaseBlueprint(DatabaseObservation seen) {
    /** The annotation of a claim with the UID of the Database. */
    static final String CREATED_FOR = ApiGroup.GROUP + "/created-for";

    static final String STORAGE = "storage";

    private static final String DATA = "/data";
    private static final String TOKEN_FILE = "/run/database/token";
    private static final String TLS_SCHEME = "tls://";

    /** A server under full load must not lose its only endpoint to a slow probe. */
    private static final int PROBE_TIMEOUT_SECONDS = 5;

    Application application(String image, String token) {
        DatabaseSpec spec = seen.spec();
        int port = spec.engine().port();
        long memoryBytes = Quantities.bytes(spec.memory());
        Quantity memory = Quantities.ofBytes(memoryBytes);
        ProbeSpec.HttpProbe ready =
                new ProbeSpec.HttpProbe(AgentContract.READY_PATH, AgentContract.ADMIN_PORT, ProbeSpec.Scheme.HTTP);
        ContainerSpec container = ContainerSpec.of(DatabaseNames.CONTAINER, image)
                .withCommand(AgentContract.COMMAND, List.of())
                .withEnv(List.of(
                        EnvVariable.of(
                                AgentContract.ENGINE_VARIABLE, spec.engine().word()),
                        EnvVariable.of(AgentContract.DATA_VARIABLE, DATA),
                        EnvVariable.of(AgentContract.TOKEN_FILE_VARIABLE, TOKEN_FILE),
                        EnvVariable.of(AgentContract.MEMORY_VARIABLE, Long.toString(memoryBytes))))
                .withResources(new ComputeResources(
                        new ComputeResources.Amounts(Quantities.ofCpuMillis(Quantities.cpuMillis(spec.cpu())), memory),
                        new ComputeResources.Amounts(null, memory)))
                .withPorts(List.of(PortSpec.tcp(port), PortSpec.tcp(AgentContract.ADMIN_PORT)))
                .withProbes(new ProbeSpec(ready, null, null, 0, 1, PROBE_TIMEOUT_SECONDS, 1, 3), null, null);
        Entrypoint tls =
                new Entrypoint(null, "/", Entrypoint.PathType.PREFIX, port, Entrypoint.Protocol.TCP, null, null);
        Application present = seen.application();
        Application wanted = new Application();
        wanted.setMetadata(
                present == null
                        ? metadata(seen.server(), null)
                                .addToOwnerReferences(ObjectMetadata.controllerReference(seen.database()))
                                .build()
                        : present.getMetadata());
        wanted.setSpec(ApplicationSpec.of(container)
                .entrypoints(spec.publicAccess() ? List.of(tls) : List.of())
                .volumes(List.of(new Mounts.Volume(seen.server(), DATA, null, null, false)))
                .secrets(List.of(new Mounts.Secret(
                        TOKEN_FILE,
                        new EnvVariable.SecretKey(DatabaseNames.serverSecret(seen.name()), ServerSecret.TOKEN),
                        "0444")))
                // A running pod would not see a new token.
                .restartNonce(digest(token))
                .drainSeconds(0)
                .terminationGracePeriodSeconds(AgentContract.GRACE_SECONDS)
                .progressDeadlineSeconds(ApplicationSpec.MAX_PROGRESS_DEADLINE_SECONDS)
                .automaticRollback(false)
                .build());
        return wanted;
    }

    /** Returns a new claim, or the present one with the size of the spec. */
    PersistentVolumeClaim claim() {
        PersistentVolumeClaim present = seen.claim();
        PersistentVolumeClaimBuilder claim = present != null
                ? present.edit()
                : new PersistentVolumeClaimBuilder()
                        .withMetadata(metadata(seen.server(), null)
                                .addToAnnotations(CREATED_FOR, seen.uid())
                                .build())
                        .withNewSpec()
                        .withAccessModes("ReadWriteOnce")
                        .endSpec();
        return claim.editSpec()
                .editOrNewResources()
                .addToRequests(
                        STORAGE, Quantities.ofBytes(Quantities.bytes(seen.spec().size())))
                .endResources()
                .endSpec()
                .build();
    }

    Bucket bucket() {
        Bucket bucket = new Bucket();
        bucket.setMetadata(metadata(seen.archive(), null).build());
        bucket.setSpec(new BucketSpec(
                null, null, false, false, false, List.of(BucketKey.DEFAULT, Archives.RESTORE_KEY), false));
        return bucket;
    }

    /** Returns nothing if the Secret is as it should be. */
    Optional<DatabaseStep> secret(String name, Map<String, String> entries) {
        Secret present = seen.project().secret(name).orElse(null);
        Map<String, String> data = SecretData.encode(entries);
        Map<String, String> annotations = name.equals(seen.archive())
                ? Map.of(InheritedBackups.ANNOTATION, Json.text(seen.spec().backups()))
                : Map.of();
        return present != null
                        && seen.isPart(present)
                        && data.equals(present.getData())
                        && ObjectMetadata.annotations(present).entrySet().containsAll(annotations.entrySet())
                ? Optional.empty()
                : Optional.of(new DatabaseStep.Write(new SecretBuilder()
                        .withMetadata(metadata(name, present)
                                .addToAnnotations(annotations)
                                .build())
                        .withData(data)
                        .build()));
    }

    Map<String, String> connection(Declaration.Login login) {
        DatabaseEngine engine = seen.spec().engine();
        Map<String, String> entries = new TreeMap<>(Map.of(
                DatabaseSecret.HOST, seen.server(),
                DatabaseSecret.PORT, Integer.toString(engine.port()),
                DatabaseSecret.USER, login.name(),
                DatabaseSecret.PASSWORD, login.password()));
        entries.put(engine.urlVariable(), url(login, endpoint(), false));
        publicEndpoint().ifPresent(endpoint -> entries.put(DatabaseSecret.PUBLIC_URL, url(login, endpoint, true)));
        if (engine == DatabaseEngine.POSTGRES) {
            entries.put(DatabaseSecret.DATABASE, AgentContract.DATABASE);
        }
        return entries;
    }

    String endpoint() {
        return seen.server() + ":" + seen.spec().engine().port();
    }

    Optional<String> publicEndpoint() {
        return Stream.ofNullable(seen.application())
                .filter(seen::isPart)
                .flatMap(application -> application.state().urls().stream())
                .filter(url -> url.startsWith(TLS_SCHEME))
                .map(url -> url.substring(TLS_SCHEME.length()))
                .findFirst();
    }

    /** The revision is a digest of the content, so that any leader can tell whether the agent has it. */
    Declaration declaration(
            Logins logins,
            Declaration.@Nullable Repository repository,
            Declaration.@Nullable Restore restore,
            boolean initialized) {
        DatabaseSpec spec = seen.spec();
        List<String> restores = seen.restoresInProgress().stream()
                .map(other -> other.getMetadata().getUid())
                .sorted()
                .toList();
        Declaration.Backups backups = repository == null || !spec.archives()
                ? null
                : new Declaration.Backups(
                        repository,
                        Duration.ofHours(spec.backups().intervalHours()).toSeconds(),
                        spec.backups().retentionDays(),
                        Duration.ofMinutes(spec.backups().verifyIntervalMinutes())
                                .toSeconds(),
                        spec.backupNonce().isEmpty() ? null : spec.backupNonce(),
                        spec.verifyNonce().isEmpty() ? null : spec.verifyNonce(),
                        restores.isEmpty() ? null : digest(restores));
        Function<String, Declaration> withRevision = revision -> new Declaration(
                revision,
                logins.valid(),
                Absent.or(spec.majorVersion(), 0),
                spec.upgradeNonce().isEmpty() ? null : spec.upgradeNonce(),
                backups,
                restore,
                initialized);
        return withRevision.apply(digest(withRevision.apply(seen.uid())));
    }

    private String url(Declaration.Login login, String endpoint, boolean hasTls) {
        String authority = "://" + login.name() + ":" + login.password() + "@" + endpoint;
        return switch (seen.spec().engine()) {
            case POSTGRES ->
                "postgresql" + authority + "/" + AgentContract.DATABASE + "?sslmode="
                        + (hasTls ? "verify-full" : "disable");
            case REDIS -> (hasTls ? "rediss" : "redis") + authority;
        };
    }

    private ObjectMetaBuilder metadata(String name, @Nullable HasMetadata present) {
        ObjectMeta base = present == null
                ? ObjectMetadata.named(seen.database().getMetadata().getNamespace(), name)
                : present.getMetadata();
        return base.edit()
                .addToLabels(DatabaseNames.LABEL, seen.name())
                .addToLabels(name.equals(seen.archive()) ? Map.of(DatabaseNames.ARCHIVE_LABEL, name) : Map.of());
    }

    private static String digest(Object value) {
        return HexFormat.of().formatHex(Sha256.of(Json.bytes(value)), 0, 8);
    }
}
