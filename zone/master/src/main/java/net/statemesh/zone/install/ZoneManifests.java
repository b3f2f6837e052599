// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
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
 * Everything that a zone's API server must hold before the first application.
 *
 * <p>Apply {@link #kept} with server-side apply, field manager {@link net.statemesh.api.FieldManagers#INSTALL}, then create those of the
 * {@link #seeds} that are not there. Doing it again changes nothing.
 */
public final class ZoneManifests {
    /** Where node agents renew their leases: one of Kubernetes' own namespaces. */
    public static final String NODE_LEASE_NAMESPACE = "kube-node-lease";

    /** Value of {@link Annotations#ENGINE}. */
    public static final String OWN_ENGINE = "own";

    /** Value of {@link Annotations#ENGINE} on the upstream Kubernetes of {@code zone create}. */
    public static final String DEDICATED_ENGINE = "dedicated";

    /** Network policies find namespaces by it; API servers before 1.21 do not set it themselves. */
    private static final String NAME_LABEL = "kubernetes.io/metadata.name";

    private ZoneManifests() {}

    /** All of it. */
    public static List<HasMetadata> all(ZoneSettings settings) {
        return Stream.concat(kept(settings).stream(), seeds().stream()).toList();
    }

    /**
     * For other tools to apply.
     *
     * @param pods what runs inside the cluster, made with {@link ZonePods}, or nothing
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

    /** What the zone keeps as it is here, in an order in which each object finds what it refers to. */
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

    /** One of {@link #kept} as the own engine has it: there the master runs workloads, and the owners of projects may have some. */
    static HasMetadata onOwnEngine(HasMetadata kept) {
        return withWorkloads(kept, OWN_ENGINE, WorkloadRights::of);
    }

    static HasMetadata onDedicatedCluster(HasMetadata kept) {
        return withWorkloads(kept, DEDICATED_ENGINE, WorkloadRights::onDedicatedCluster);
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

    /** Made where there is none, and from then on their owners': the Lease that masters renew, and where applications go that name no project. */
    static List<HasMetadata> seeds() {
        Project project = new Project();
        project.setMetadata(
                new ObjectMetaBuilder().withName(SystemNames.DEFAULT_PROJECT).build());
        project.setSpec(ProjectSpec.ownedBy(null));
        return List.of(ZoneLease.free(), project);
    }

    /** The namespace of the zone itself. */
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

    /** The CustomResourceDefinitions. */
    static List<HasMetadata> definitions() {
        return List.copyOf(Definitions.all());
    }

    /** Rights and settings. */
    static List<HasMetadata> objects(ZoneSettings settings) {
        Namespace ofCertificates = new NamespaceBuilder()
                .withNewMetadata()
                .withName(CertificateSecrets.NAMESPACE)
                .endMetadata()
                .build();
        Namespace ofUsers = new NamespaceBuilder()
                .withNewMetadata()
                .withName(UserNames.NAMESPACE)
                .endMetadata()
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
                settings.toConfigMap());
    }
}
