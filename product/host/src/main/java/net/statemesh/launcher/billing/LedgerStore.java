// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.billing;

import static net.statemesh.api.access.Rbac.rule;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.access.Rbac;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.machine.Json;
import net.statemesh.postgres.PatroniMember;

/**
 * The namespace with Patroni's state and the shared billing settings. Patroni can use only the ConfigMaps and Pods there.
 * It keeps a member's state on a Pod, so each machine has one that is never scheduled.
 */
public record LedgerStore(KubernetesClient administrator) {
    public static final String NAMESPACE = "statemesh-ledger";
    public static final String CLUSTER = "ledger";
    private static final String GROUP = "statemesh:patroni";
    public static final ZoneIdentity IDENTITY = ZoneIdentity.client("patroni", new Subject(GROUP, GROUP));

    /** The ConfigMap that names the primary and its synchronous standby. */
    public static final String SYNC = CLUSTER + "-sync";

    private static final String CONFIG = CLUSTER + "-config";
    private static final String SECRET = "billing";
    private static final String DIGEST = "statemesh.net/billing-digest";
    private static final String LABEL = "cluster-name";

    /** With fewer members, strict mode would stop billing while the first standby copies the data. */
    private static final int STRICT_FROM_MEMBERS = 3;

    Optional<SharedBilling> settings() {
        return Optional.ofNullable(administrator
                        .secrets()
                        .inNamespace(NAMESPACE)
                        .withName(SECRET)
                        .get())
                .map(secret ->
                        new String(Base64.getDecoder().decode(secret.getData().get(SECRET)), StandardCharsets.UTF_8))
                .map(json -> administrator.getKubernetesSerialization().unmarshal(json, SharedBilling.class));
    }

    /** @param isFirst makes the write fail if another machine has been faster */
    void publish(SharedBilling shared, boolean isFirst) {
        apply(new NamespaceBuilder()
                .withNewMetadata()
                .withName(NAMESPACE)
                .endMetadata()
                .build());
        var secret = administrator.resource(new SecretBuilder()
                .withMetadata(named(SECRET))
                .addToStringData(SECRET, Json.tree(shared).toString())
                .build());
        var _ = isFirst ? secret.create() : secret.update();
    }

    /** Machines poll this copy of the settings' digest, because each read of a Secret is audited. */
    Optional<String> digest() {
        return Optional.ofNullable(annotations(CONFIG).get(DIGEST));
    }

    boolean hasMember(String machine) {
        return administrator.pods().inNamespace(NAMESPACE).withName(machine).get() != null;
    }

    void addMember(String machine) {
        Rbac.role(
                        NAMESPACE,
                        IDENTITY.name(),
                        GROUP,
                        rule("", "configmaps", "get", "list", "watch", "create", "patch"),
                        rule("", "pods", "list", "watch", "patch"))
                .forEach(this::apply);
        if (!hasMember(machine)) {
            apply(new ServiceAccountBuilder().withMetadata(named("default")).build());
            administrator
                    .resource(new PodBuilder()
                            .withMetadata(named(machine))
                            .withNewSpec()
                            .withSchedulerName("none")
                            .withAutomountServiceAccountToken(false)
                            .addNewContainer()
                            .withName("placeholder")
                            .withImage("placeholder.invalid/never-started")
                            .endContainer()
                            .endSpec()
                            .build())
                    .create();
        }
    }

    public void removeMember(String machine) {
        administrator.pods().inNamespace(NAMESPACE).withName(machine).delete();
        digest().ifPresent(this::configure);
    }

    /** Writes Patroni's settings for the present number of members. It keeps other keys, such as {@code pause}. */
    void configure(String digest) {
        ConfigMap present = administrator
                .configMaps()
                .inNamespace(NAMESPACE)
                .withName(CONFIG)
                .get();
        ObjectMeta metadata = present == null ? named(CONFIG) : present.getMetadata();
        int members =
                administrator.pods().inNamespace(NAMESPACE).list().getItems().size();
        ObjectNode config = administrator
                .getKubernetesSerialization()
                .unmarshal(metadata.getAnnotations().getOrDefault("config", "{}"), ObjectNode.class);
        PatroniMember.clusterSettings(members >= STRICT_FROM_MEMBERS)
                .forEach((key, value) -> config.set(key, Json.tree(value)));
        var next = administrator.resource(new ConfigMapBuilder()
                .withNewMetadataLike(metadata)
                .addToAnnotations("config", config.toString())
                .addToAnnotations(DIGEST, digest)
                .endMetadata()
                .build());
        var _ = present == null ? next.create() : next.update();
    }

    /** Deletes Patroni's state, so that the next member with data becomes the primary. No member may be running. */
    void reset() {
        administrator.pods().inNamespace(NAMESPACE).withLabel(LABEL, CLUSTER).delete();
        administrator
                .configMaps()
                .inNamespace(NAMESPACE)
                .withLabel(LABEL, CLUSTER)
                .delete();
    }

    /** Returns whether no other machine is known to have all commits of the zone's own database. */
    public boolean dependsOn(String machine) {
        Map<String, String> sync = annotations(SYNC);
        return sync.getOrDefault("sync_standby", "").isEmpty()
                && settings()
                        .filter(SharedBilling::hasOwnDatabase)
                        .filter(shared ->
                                sync.getOrDefault("leader", shared.origin()).equals(machine))
                        .isPresent();
    }

    private Map<String, String> annotations(String name) {
        ConfigMap found =
                administrator.configMaps().inNamespace(NAMESPACE).withName(name).get();
        return found == null ? Map.of() : found.getMetadata().getAnnotations();
    }

    private void apply(HasMetadata object) {
        administrator.resource(object).fieldManager(NAMESPACE).forceConflicts().serverSideApply();
    }

    private static ObjectMeta named(String name) {
        return new ObjectMetaBuilder()
                .withNamespace(NAMESPACE)
                .withName(name)
                .addToLabels(LABEL, CLUSTER)
                .build();
    }
}
