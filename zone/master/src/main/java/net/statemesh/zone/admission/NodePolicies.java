// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import static net.statemesh.zone.admission.PolicyBuilder.CREATE;
import static net.statemesh.zone.admission.PolicyBuilder.DELETE;
import static net.statemesh.zone.admission.PolicyBuilder.UPDATE;

import java.util.List;
import net.statemesh.api.Annotations;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.node.NodeGrant;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.price.Prices;

/**
 * Admission policies that hold each node to its grant: the addresses and capacity that it received at enrollment.
 * NodeRestriction already limits it to its own Node and pods.
 */
final class NodePolicies {
    private static final List<String> KUBELET_LABELS =
            List.of("kubernetes.io/os", "kubernetes.io/arch", "beta.kubernetes.io/os", "beta.kubernetes.io/arch");
    private static final List<String> DRAIN_ANNOTATIONS = List.of(Annotations.CORDONED_BY, Annotations.DRAINED_BY);

    /** The output of a failed probe has up to 10 KiB. */
    private static final int MAX_EVENT_BYTES = 16 << 10;

    private NodePolicies() {}

    /**
     * A certificate that outlives its Node must not bring it back, and a mirror pod could carry any project's labels.
     */
    static PolicyBuilder creation() {
        return ofNodes("creation")
                .on("", List.of("nodes"), CREATE, DELETE)
                .on("", List.of("pods"), CREATE)
                .require(
                        "false",
                        "a node may not ${request.operation.lowerAscii()} ${request.resource.resource}; the zone's control machines do that");
    }

    /** A write to the status can also change the metadata. */
    static PolicyBuilder metadata() {
        return ofNodes("metadata")
                .on("", List.of("nodes", "nodes/status"), UPDATE)
                .forbid(
                        "labels",
                        "%s.filter(k, !(k in %s) && !(k == '%s' && %s == request.name))"
                                .formatted(
                                        Cel.changedKeys("metadata.?labels"),
                                        Cel.list(KUBELET_LABELS),
                                        Labels.HOSTNAME,
                                        Cel.label("object", Labels.HOSTNAME)),
                        "a node may not change its label ${found}; ask the zone's administrator")
                .forbid(
                        "annotations",
                        """
                        %s.filter(k, k.contains('%s/') && !(k in %s)
                          && !(k in %s && object.metadata.?annotations[?k].orValue('') != ''))
                        """.formatted(
                                Cel.changedKeys("metadata.?annotations"),
                                ApiGroup.GROUP,
                                Cel.list(List.of(
                                        Annotations.WALLS, Prices.ANNOTATION, OperatorSettings.PUBLISHES_ANNOTATION)),
                                Cel.list(DRAIN_ANNOTATIONS)),
                        "a node may not change its annotation ${found}; ask the zone's administrator")
                .require(
                        "object.metadata.?finalizers == oldObject.metadata.?finalizers",
                        "a node may not change metadata.finalizers")
                .require("object.spec.?podCIDRs == oldObject.spec.?podCIDRs", "a node may not choose spec.podCIDR")
                .require(
                        "object.spec.?unschedulable.orValue(false) || !oldObject.spec.?unschedulable.orValue(false)",
                        "a node may not uncordon itself; ask the zone's administrator");
    }

    static PolicyBuilder status() {
        PolicyBuilder policy = ofNodes("status")
                .on("", List.of("nodes/status"), UPDATE)
                .let("address", granted("address"))
                .require(
                        "variables.address != ''",
                        "the node ${request.name} has no grant; join it with: statemesh node join INVITATION")
                .forbid(
                        "addresses",
                        """
                        object.status.?addresses.orValue([])
                          .filter(a, !(a.type == 'InternalIP' && a.address == variables.address)
                            && !(a.type == 'Hostname' && a.address == request.name))
                          .map(a, a.type + ' ' + a.address)
                        """,
                        "status.addresses has ${found}, but the node's grant allows only the InternalIP ${variables.address}")
                .forbid(
                        "conditions",
                        """
                        %s.filter(t, object.status.?conditions.orValue([]).filter(c, c.type == t)
                          != oldObject.status.?conditions.orValue([]).filter(c, c.type == t))
                        """.formatted(Cel.list(ConditionTypes.SET_ON_NODES_BY_THE_ZONE)),
                        "a node may not change its condition ${found}, which the control plane sets");
        for (String resource : List.of("cpu", "memory", "pods")) {
            String reported = "object.status.?allocatable[?'" + resource + "'].orValue('0')";
            policy.require(
                    "!quantity(%s).isGreaterThan(quantity(%s))".formatted(reported, granted(resource)),
                    "status.allocatable.%s is ${%s}, but the node's grant allows at most ${%s}"
                            .formatted(resource, reported, granted(resource)));
        }
        return policy;
    }

    /** Routers, Services and network policies trust the addresses and annotations of pods. */
    static PolicyBuilder podStatus() {
        return ofNodes("pod-status")
                .on("", List.of("pods/status"), UPDATE)
                .let("addresses", inCertificate(NodeGrant.ADDRESS_GROUP_PREFIX))
                .let("ranges", inCertificate(NodeGrant.POD_RANGE_GROUP_PREFIX))
                .forbid(
                        "podAddresses",
                        addresses("podIP") + """
                        .filter(a, object.spec.?hostNetwork.orValue(false)
                          ? !(a in variables.addresses) : !variables.ranges.exists(r, cidr(r).containsIP(a)))
                        """,
                        "status.podIP is ${variables.podAddresses[0]}, which is outside the pod range in the node's certificate (${variables.ranges.join()})")
                .forbid(
                        "hostAddresses",
                        addresses("hostIP") + ".filter(a, !(a in variables.addresses))",
                        "status.hostIP is ${variables.hostAddresses[0]}, which is not the address in the node's certificate (${variables.addresses.join()})")
                .require(
                        "object.metadata.?annotations == oldObject.metadata.?annotations && object.metadata.?finalizers == oldObject.metadata.?finalizers",
                        "a node may not change the annotations or finalizers of a pod");
    }

    /** The Node authorizer knows which pods and claims a node has. The API server limits the rate only for the core group. */
    static PolicyBuilder events() {
        return ofNodes("events")
                .on("", List.of("events"), CREATE, UPDATE)
                .on("events.k8s.io", List.of("events"), CREATE, UPDATE)
                .let("node", "request.userInfo.username.substring(size('system:node:'))")
                .let("event", "dyn(object)")
                .let("subject", "variables.event.involvedObject")
                .require("request.requestResource.group == ''", "a node may write Events only with the apiVersion v1")
                .require(
                        "size(bytes('%s'.format([variables.event]))) <= " + MAX_EVENT_BYTES,
                        "a node's Event may have at most " + MAX_EVENT_BYTES + " bytes")
                .require(
                        """
                        [variables.event, dyn(oldObject)].all(e, e == null
                          || (e.?source.?host.orValue('') == variables.node
                            && e.?source.?component.orValue('') in ['kubelet', 'statemesh-node']
                            && %s in ['', variables.node]))
                        """.formatted(Cel.annotation("e", Annotations.ACTOR)),
                        "the node ${variables.node} may write only Events that name it as their source and actor")
                .require(
                        """
                        variables.subject.kind == 'Node'
                          ? variables.subject.name == variables.node && request.namespace == 'default'
                          : variables.subject.kind in ['Pod', 'PersistentVolumeClaim']
                            && variables.subject['namespace'] == request.namespace
                            && authorizer.group('').resource(variables.subject.kind.lowerAscii() + 's')
                              .namespace(request.namespace).name(variables.subject.name).check('get').allowed()
                        """,
                        "involvedObject must be the node ${variables.node}, one of its pods, or a claim of such a pod");
    }

    private static String addresses(String field) {
        return "([?object.status.?%1$s] + object.status.?%1$ss.orValue([]).map(a, a.ip))".formatted(field);
    }

    private static String inCertificate(String prefix) {
        return "request.userInfo.groups.filter(g, g.startsWith('%s')).map(g, g.substring(%d))"
                .formatted(prefix, prefix.length());
    }

    private static String granted(String key) {
        return Cel.annotation("oldObject", NodeGrant.ANNOTATION_PREFIX + key);
    }

    private static PolicyBuilder ofNodes(String subject) {
        return new PolicyBuilder("statemesh-node-" + subject).when("node", Cel.IS_NODE);
    }
}
