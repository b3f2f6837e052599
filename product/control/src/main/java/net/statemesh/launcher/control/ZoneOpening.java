// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.api.node.TrustTier;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.grant.MachineRelease;
import net.statemesh.join.grant.ReleaseStore;
import net.statemesh.launcher.upgrade.Releases;
import net.statemesh.zone.exact.ServerSideApply;

/** Reads and changes the terms on which a zone admits machines without an invitation. */
public record ZoneOpening(KubernetesClient administrator) {
    public Optional<OpenTerms> terms() {
        return OpenTerms.of(settings());
    }

    /** Returns the settings of a zone that can verify bonds, publish its endpoint and confine unvouched nodes. */
    public ZoneSettings requireSupported() {
        ZoneSettings zone = ZoneSettings.from(settings());
        if (!OwnChain.hasFullNodes(zone)
                && OwnChain.validator(zone, ControlMembers.read(administrator)).isEmpty()) {
            throw unsupported();
        }
        if (new ReleaseStore(administrator)
                        .controlMachines().stream()
                                .map(machine -> machine.versions().release())
                                .distinct()
                                .count()
                > 1) {
            throw new StateMeshException(
                    ClusterErrors.UPGRADE_REFUSED,
                    "the zone cannot be opened while its control machines run different releases.",
                    "statemesh zone upgrade --status");
        }
        return zone;
    }

    /** Uses the last report of each node, so a node need not be running. */
    public void requireUpgradedNodes() {
        ReleaseStore releases = new ReleaseStore(administrator);
        requireUpgraded(
                administrator.nodes().list().getItems(),
                releases.all(),
                releases.controlMachines().getFirst().versions().release());
    }

    /** A node without a report has a release that sends none, unless it has never started. */
    static void requireUpgraded(List<Node> nodes, List<MachineRelease> reports, String release) {
        Map<String, String> reported = reports.stream()
                .collect(Collectors.toMap(
                        MachineRelease::name, each -> each.versions().release()));
        List<String> old = nodes.stream()
                .filter(node -> TrustTier.of(node) == TrustTier.VOUCHED && hasStarted(node))
                .map(node -> node.getMetadata().getName())
                .filter(name -> !isAtLeast(reported.getOrDefault(name, ""), release))
                .sorted()
                .toList();
        if (!old.isEmpty()) {
            throw new StateMeshException(
                    ClusterErrors.UPGRADE_REFUSED,
                    "the zone cannot be opened until these vouched nodes run the release " + release + ": "
                            + String.join(", ", old) + ".",
                    List.of("the storage service of an earlier release can ignore trust tiers"),
                    List.of(
                            "install that release on each of them, and run there: sudo statemesh node upgrade",
                            "or remove a node that will not return: statemesh node revoke NODE",
                            "statemesh zone upgrade --status"));
        }
    }

    private static boolean isAtLeast(String reported, String release) {
        return reported.equals(release) || Releases.isOlder(release, reported);
    }

    private static boolean hasStarted(Node node) {
        return Optional.ofNullable(node.getStatus())
                .map(NodeStatus::getNodeInfo)
                .map(NodeSystemInfo::getKubeletVersion)
                .filter(version -> !version.isEmpty())
                .isPresent();
    }

    public static StateMeshException unsupported() {
        return EnrollmentErrors.error(
                EnrollmentErrors.CLOSED,
                "only a zone whose control machines run its own chain or follow a shared network can be opened.",
                "in such a zone, run this command on a control machine",
                "otherwise, invite each machine: statemesh zone invite");
    }

    /** The key has its own field manager, so that a change of the other settings keeps it. */
    public void store(OpenTerms terms) {
        ConfigMap key = new ConfigMapBuilder()
                .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, SystemNames.ZONE_CONFIG_MAP))
                .addToData(OpenTerms.KEY, terms.text())
                .build();
        administrator.resource(key).patch(ServerSideApply.as("statemesh-open-terms"), key);
    }

    private ConfigMap settings() {
        return administrator
                .configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .require();
    }
}
