// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeAffinityBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Labels;

/**
 * Keeps the pods that hold the zone's credentials, such as masters, routers and the volume controller, on trusted
 * nodes, which have the label {@link #LABEL}. Machines that an earlier release invited are always excluded.
 */
public final class ControlNodes {
    /** With the admission plugin NodeRestriction, a kubelet cannot set a label of this domain on its Node. */
    public static final String LABEL = "statemesh.node-restriction.kubernetes.io/trusted";

    private static final String NOT_INVITED = "!" + Labels.INVITED;
    private static final String TRUSTED = LABEL + "," + NOT_INVITED;

    private ControlNodes() {}

    /**
     * Returns the names of the nodes that may run control components, or would once they are marked.
     *
     * @param chosen the administrator's selector, or empty for all nodes
     */
    public static List<String> find(KubernetesClient administrator, String chosen, boolean isMarked) {
        String selector = Stream.of(isMarked ? LABEL : "!" + LABEL, NOT_INVITED, chosen)
                .filter(term -> !term.isEmpty())
                .collect(Collectors.joining(","));
        return names(administrator, selector);
    }

    public static void mark(KubernetesClient administrator, String node) {
        setLabel(administrator, node, "\"true\"");
    }

    public static void unmarkAll(KubernetesClient administrator) {
        names(administrator, LABEL).forEach(node -> setLabel(administrator, node, "null"));
    }

    private static List<String> names(KubernetesClient administrator, String selector) {
        return administrator.nodes().withLabelSelector(selector).list().getItems().stream()
                .map(node -> node.getMetadata().getName())
                .toList();
    }

    private static void setLabel(KubernetesClient administrator, String node, String json) {
        administrator
                .nodes()
                .withName(node)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"labels\": {\"%s\": %s}}}".formatted(LABEL, json));
    }

    /** Restricts the control components among these objects further, to the nodes that match a label selector. */
    public static List<HasMetadata> restrict(List<HasMetadata> objects, String selector) {
        NodeAffinity nodes = matching(TRUSTED + "," + selector);
        return objects.stream()
                .map(object -> switch (object) {
                    case Deployment deployment ->
                        deployment
                                .edit()
                                .editSpec()
                                .withTemplate(on(nodes, deployment.getSpec().getTemplate()))
                                .endSpec()
                                .build();
                    case DaemonSet set
                    when set.getMetadata().getName().equals(Roles.INGRESS) ->
                        set.edit()
                                .editSpec()
                                .withTemplate(on(nodes, set.getSpec().getTemplate()))
                                .endSpec()
                                .build();
                    default -> object;
                })
                .toList();
    }

    private static PodTemplateSpec on(NodeAffinity nodes, PodTemplateSpec template) {
        return template.edit()
                .editSpec()
                .editAffinity()
                .withNodeAffinity(nodes)
                .endAffinity()
                .endSpec()
                .build();
    }

    static Affinity trusted() {
        return new AffinityBuilder().withNodeAffinity(matching(TRUSTED)).build();
    }

    /** @param selector in the syntax of the zone setting {@code nodes} */
    static NodeAffinity matching(String selector) {
        return new NodeAffinityBuilder()
                .withNewRequiredDuringSchedulingIgnoredDuringExecution()
                .addNewNodeSelectorTerm()
                .withMatchExpressions(Stream.of(selector.split(",", -1))
                        .map(ControlNodes::requirement)
                        .toList())
                .endNodeSelectorTerm()
                .endRequiredDuringSchedulingIgnoredDuringExecution()
                .build();
    }

    private static NodeSelectorRequirement requirement(String term) {
        boolean isNegated = term.contains("!");
        String[] parts = term.replace("!", "").split("=", -1);
        return parts.length == 1
                ? new NodeSelectorRequirement(parts[0], isNegated ? "DoesNotExist" : "Exists", List.of())
                : new NodeSelectorRequirement(parts[0], isNegated ? "NotIn" : "In", List.of(parts[1]));
    }
}
