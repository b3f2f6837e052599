// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.crd.Definitions;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.zone.leader.ZoneLease;

/**
 * The objects that a zone's API server needs before the first application.
 *
 * <p>Apply {@link #kept} server-side with the field manager {@link net.statemesh.api.FieldManagers#INSTALL}, then
 * create the missing {@link #seeds}. Both steps are idempotent.
 */
public final class ZoneManifests {
    /** Kubernetes' namespace for node Leases. */
    public static final String NODE_LEASE_NAMESPACE = SystemNames.NODE_LEASE_NAMESPACE;

    /** Value of {@link Annotations#ENGINE} on the embedded API server. */
    public static final String OWN_ENGINE = "own";

    /** Value of {@link Annotations#ENGINE} on the upstream Kubernetes of {@code zone create}. */
    public static final String DEDICATED_ENGINE = "dedicated";

    /** Network policies select namespaces by this label, which API servers before 1.21 do not set. */
    private static final String NAME_LABEL = "kubernetes.io/metadata.name";

    private ZoneManifests() {}

    public static List<HasMetadata> all(ZoneSettings settings) {
        return Stream.concat(kept(settings).stream(), seeds().stream()).toList();
    }

    /**
     * Returns the objects for other tools to apply.
     *
     * @param pods the in-cluster workloads from {@link ZonePods}, if any
     */
    public static List<HasMetadata> portable(ZoneSettings settings, List<HasMetadata> pods) {
        return Stream.of(kept(settings), pods, seeds()).flatMap(List::stream).toList();
    }

    /** Returns the same objects with the admission policies, for Kubernetes 1.30 or later. */
    public static List<HasMetadata> portableWithPolicies(ZoneSettings settings, List<HasMetadata> pods) {
        InstallTarget target = InstallTarget.EXISTING_CLUSTER_WITH_POLICIES;
        return Stream.of(kept(settings, target.policies(settings)), pods, seeds())
                .flatMap(List::stream)
                .map(target::adapt)
                .toList();
    }

    /** Returns the objects that every installation reapplies, in dependency order. */
    static List<HasMetadata> kept(ZoneSettings settings) {
        return kept(settings, List.of());
    }

    static List<HasMetadata> kept(ZoneSettings settings, List<HasMetadata> policies) {
        List<HasMetadata> kept = new ArrayList<>();
        kept.add(namespace());
        kept.addAll(policies);
        kept.addAll(definitions());
        kept.addAll(objects(settings));
        return List.copyOf(kept);
    }

    /**
     * Adapts one of {@link #kept} to the embedded API server, where the master runs workloads and project owners may
     * create them.
     */
    static HasMetadata onOwnEngine(HasMetadata kept) {
        return withWorkloads(kept, OWN_ENGINE, WorkloadPermissions::of);
    }

    static HasMetadata onDedicatedCluster(HasMetadata kept) {
        return withWorkloads(kept, DEDICATED_ENGINE, WorkloadPermissions::onDedicatedCluster);
    }

    private static HasMetadata withWorkloads(
            HasMetadata kept, String engine, Function<String, List<PolicyRule>> rights) {
        if (kept instanceof Namespace namespace && kept.equals(namespace())) {
            return namespace
                    .edit()
                    .editMetadata()
                    .addToAnnotations(Annotations.ENGINE, engine)
                    .endMetadata()
                    .build();
        }
        return kept instanceof ClusterRole role
                ? role.edit()
                        .addAllToRules(rights.apply(role.getMetadata().getName()))
                        .build()
                : kept;
    }

    /** Returns the objects that are created once and never reapplied: the masters' Lease and the default project. */
    static List<HasMetadata> seeds() {
        Project project = new Project();
        project.setMetadata(ObjectMetadata.named(SystemNames.DEFAULT_PROJECT));
        project.setSpec(ProjectSpec.ownedBy(null));
        return List.of(ZoneLease.free(), project);
    }

    static Namespace namespace() {
        return new NamespaceBuilder()
                .withNewMetadata()
                .withName(SystemNames.NAMESPACE)
                .addToLabels(NAME_LABEL, SystemNames.NAMESPACE)
                // Routers use host ports, which no other level admits.
                .addToLabels(Labels.POD_SECURITY, "privileged")
                .endMetadata()
                .build();
    }

    static List<HasMetadata> definitions() {
        return List.copyOf(Definitions.all());
    }

    /** Returns the namespaces, RBAC objects and settings. */
    static List<HasMetadata> objects(ZoneSettings settings) {
        Namespace ofCertificates = new NamespaceBuilder()
                .withMetadata(ObjectMetadata.named(CertificateSecrets.NAMESPACE))
                .build();
        Namespace ofUsers = new NamespaceBuilder()
                .withMetadata(ObjectMetadata.named(UserNames.NAMESPACE))
                .build();
        return Stream.of(List.of(ofCertificates, ofUsers), Roles.ofCertificates(), own(settings))
                .<HasMetadata>flatMap(List::stream)
                .toList();
    }

    private static List<HasMetadata> own(ZoneSettings settings) {
        return List.of(
                Roles.account(Roles.MASTER),
                Roles.account(Roles.INGRESS),
                Roles.master(),
                Roles.binding(Roles.MASTER, SystemNames.MASTERS_GROUP),
                Roles.masterSecrets(),
                Roles.masterSecretsBinding(),
                Roles.ingress(),
                Roles.binding(Roles.INGRESS, SystemNames.INGRESS_GROUP),
                Roles.trafficReporter(),
                Roles.trafficReporterBinding(),
                IngressClasses.own(false),
                Roles.leader(),
                Roles.leaderBinding(),
                Roles.leaseReader(),
                Roles.leaseReaderBinding(),
                Roles.projectOwner(),
                MemberRoles.of(ProjectRole.DEVELOPER),
                MemberRoles.of(ProjectRole.VIEWER),
                ServicePermissions.role(),
                ConsoleManifests.membersRole(),
                Roles.zoneReader(),
                Roles.zoneReaderBinding(),
                declaringSuspensions(settings.toConfigMap()));
    }

    /** The installer of an earlier release removes the annotation, as it removes the routers' permission. */
    private static ConfigMap declaringSuspensions(ConfigMap settings) {
        return settings.edit()
                .editMetadata()
                .addToAnnotations(Annotations.SUSPENSIONS, "true")
                .endMetadata()
                .build();
    }
}
