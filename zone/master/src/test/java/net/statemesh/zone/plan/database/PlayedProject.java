// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.database;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SecretData;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Status;
import net.statemesh.zone.image.ServiceImages;

/** A project in memory, in which planned steps take effect at once, and agents apply what they are told. */
final class PlayedProject implements DatabaseObservation.Surroundings {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    final Map<String, Declaration> declared = new HashMap<>();
    final List<DatabaseStep> done = new ArrayList<>();
    Instant now = Instant.parse("2027-01-01T00:00:00Z");
    String image = "postgres:1";
    Status.Server server = Status.Server.of(Status.Phase.READY, "15.8");
    boolean applies = true;
    boolean isScheduled = true;

    private final Map<String, HasMetadata> objects = new TreeMap<>();
    private int counter;

    <T extends HasMetadata> T add(Class<T> kind, String name, String yaml) {
        T object = YAML.unmarshal("metadata: {namespace: team, name: " + name + "}\n" + yaml, kind);
        store(object);
        return object;
    }

    <T extends HasMetadata> T get(Class<T> kind, String name) {
        return kind.cast(objects.get(kind.getSimpleName() + "/" + name));
    }

    void remove(Class<?> kind, String name) {
        objects.remove(kind.getSimpleName() + "/" + name);
    }

    String entry(String secret, String key) {
        return SecretData.entry(get(Secret.class, secret), key);
    }

    /** Creates the database or replaces its spec. */
    DatabaseStatus apply(String name, String spec) {
        Database database =
                Optional.ofNullable(get(Database.class, name)).orElseGet(() -> add(Database.class, name, ""));
        database.setSpec(YAML.unmarshal("---\n" + spec, DatabaseSpec.class));
        database.getMetadata().setGeneration(database.getMetadata().getGeneration() + 1);
        return settle(name);
    }

    DatabaseStatus delete(String name) {
        get(Database.class, name).getMetadata().setDeletionTimestamp(now.toString());
        return settle(name);
    }

    /** Runs more passes than any change needs, one second apart. */
    DatabaseStatus settle(String name) {
        Database database = get(Database.class, name);
        for (int pass = 0; pass < 20 && get(Database.class, name) != null; pass++) {
            now = now.plusSeconds(1);
            Application application = get(Application.class, "db-" + name);
            PersistentVolumeClaim claim = get(PersistentVolumeClaim.class, "db-" + name);
            DatabasePlanner planner = new DatabasePlanner(
                    new DatabaseObservation(
                            database,
                            this,
                            new ServiceImages.Ready(image),
                            application,
                            claim,
                            application == null || claim == null || !isScheduled ? null : agent(name),
                            now),
                    () -> "random" + (1000 + counter++));
            planner.plan().forEach(step -> carryOut(name, step));
            database.setStatus(planner.status("master"));
        }
        return database.state();
    }

    private DatabaseObservation.Agent agent(String name) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
        String revision = declared.containsKey(name) ? declared.get(name).revision() : "";
        Status.Server state = revision.isEmpty() ? Status.Server.of(Status.Phase.STARTING, "") : server;
        return new DatabaseObservation.Agent(
                pod, new Status(revision, applies ? revision : "", "", 100, 60, state), "");
    }

    private void carryOut(String name, DatabaseStep step) {
        done.add(step);
        switch (step) {
            case DatabaseStep.Write(Bucket bucket) -> provision(bucket);
            case DatabaseStep.Write(HasMetadata object) -> store(object);
            case DatabaseStep.Delete(HasMetadata object) ->
                remove(object.getClass(), object.getMetadata().getName());
            case DatabaseStep.Erase(Bucket bucket) -> remove(Bucket.class, bucket.name());
            case DatabaseStep.Declare declare -> declared.put(name, declare.declaration());
            case DatabaseStep.Restart _, DatabaseStep.Keep _ -> {}
            case DatabaseStep.Finish() -> {
                remove(Database.class, name);
                declared.remove(name);
            }
        }
    }

    private void provision(Bucket bucket) {
        store(bucket);
        bucket.setStatus(YAML.convertValue(
                Map.of(
                        "backend",
                        "Zone",
                        "bucketName",
                        bucket.name(),
                        "endpoint",
                        "https://s3.zone",
                        "url",
                        "https://s3.zone/" + bucket.name()),
                BucketStatus.class));
        add(Secret.class, ObjectServerNames.NAME, "").setData(SecretData.encode(Map.of("ca.crt", "CA")));
        bucket.getSpec().keys().forEach(key -> addKeys(BucketSecret.name(bucket.name(), key.name()), key.name()));
    }

    void addKeys(String secret, String id) {
        add(Secret.class, secret, "")
                .setData(SecretData.encode(
                        Map.of(DatabaseSecret.ACCESS_KEY, id, DatabaseSecret.SECRET_KEY, "secret\n")));
    }

    private void store(HasMetadata object) {
        ObjectMeta metadata = object.getMetadata();
        if (metadata.getUid() == null) {
            metadata.setUid("uid-" + counter++);
            metadata.setCreationTimestamp(now.toString());
            metadata.setGeneration(0L);
        }
        objects.put(object.getKind() + "/" + metadata.getName(), object);
    }

    private <T> List<T> all(Class<T> kind) {
        return objects.values().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    @Override
    public Optional<Secret> secret(String name) {
        return Optional.ofNullable(get(Secret.class, name));
    }

    @Override
    public List<Secret> archives() {
        return all(Secret.class).stream()
                .filter(secret -> ObjectMetadata.labels(secret).containsKey(DatabaseNames.ARCHIVE_LABEL))
                .toList();
    }

    @Override
    public Optional<Bucket> bucket(String name) {
        return Optional.ofNullable(get(Bucket.class, name));
    }

    @Override
    public List<Database> databases() {
        return all(Database.class);
    }

    @Override
    public List<Pod> pods() {
        return all(Pod.class);
    }

    @Override
    public Dependents dependents() {
        return new Dependents(kind -> objects.values().stream()
                .filter(object -> object.getKind().equalsIgnoreCase(kind.word()))
                .map(object -> YAML.convertValue(object, JsonNode.class))
                .toList());
    }
}
