// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import static net.statemesh.zone.admission.PolicyBuilder.CREATE;
import static net.statemesh.zone.admission.PolicyBuilder.DELETE;
import static net.statemesh.zone.admission.PolicyBuilder.UPDATE;

import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.api.run.Run;
import net.statemesh.api.validation.PodAnnotations;

/**
 * Restricts what the Pod Security level {@code baseline} leaves open to a project's owner. Owners write templates, and
 * never pods.
 */
final class WorkloadPolicies {
    /** Each authorization check uses a third of an expression's cost limit, so each image gets its own expression. */
    private static final int MAX_SHARED_IMAGES = 8;

    private static final List<String> RESERVED_LABELS =
            List.of(Labels.APPLICATION, Labels.APPLICATION_ID, Labels.REVISION, Run.LABEL);
    private static final List<String> TOLERABLE =
            List.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable");

    /** The kubelet mounts other types, such as NFS and iSCSI, from the operator's network. */
    private static final List<String> VOLUME_TYPES = List.of(
            "configMap", "secret", "emptyDir", "projected", "downwardAPI", "persistentVolumeClaim", "ephemeral");

    /** The master is the only scheduler, so it also takes the pods that name the default one. */
    private static final List<String> SCHEDULERS = List.of(SystemNames.SCHEDULER, "default-scheduler");

    private WorkloadPolicies() {}

    static PolicyBuilder templates() {
        return new PolicyBuilder("statemesh-workloads")
                .on("apps", List.of("deployments", "replicasets", "statefulsets", "daemonsets"), CREATE, UPDATE)
                .on("batch", List.of("jobs", "cronjobs"), CREATE, UPDATE)
                .on("", List.of("replicationcontrollers"), CREATE, UPDATE)
                .inProjects()
                .when("new-template", "oldObject == null || " + template("object") + " != " + template("oldObject"))
                .let("template", template("object"))
                .let("pod", "variables.template.spec")
                .require(
                        "!has(variables.pod.nodeName)",
                        "the pod template has nodeName ${variables.pod.nodeName}, which bypasses the scheduler; use a nodeSelector with "
                                + Labels.HOSTNAME)
                .require(
                        "variables.pod.schedulerName in " + Cel.list(SCHEDULERS),
                        "the pod template has schedulerName ${variables.pod.schedulerName}, but the zone has only its own scheduler; remove the field")
                .require(
                        "!variables.pod.?priorityClassName.orValue('').startsWith('system-')",
                        "the pod template has priorityClassName ${variables.pod.priorityClassName}, which lets a kubelet evict other projects' pods; remove the field")
                .forbid(
                        "tolerations",
                        "variables.pod.?tolerations.orValue([]).map(t, t.?key.orValue('every taint')).filter(k, !(k in "
                                + Cel.list(TOLERABLE) + "))",
                        "the pod template has tolerations for ${found}; a project may tolerate only "
                                + String.join(" and ", TOLERABLE))
                .forbid(
                        "labels",
                        """
                        variables.template.?metadata.?labels.orValue({}).filter(k, k in %s
                          || (k == '%s' && variables.template.metadata.labels[k] != request.namespace))
                        """.formatted(Cel.list(RESERVED_LABELS), Labels.PROJECT),
                        "the pod template has the label ${found}, which only the master sets; remove it")
                .forbid(
                        "annotations",
                        "variables.template.?metadata.?annotations.orValue({}).filter(k, k.matches(%s) && !(k in %s))"
                                .formatted(Cel.string(PodAnnotations.RESERVED), Cel.list(PodAnnotations.ALLOWED)),
                        "the pod template has the annotation ${found}; use " + PodAnnotations.ACCEPTED)
                .forbid(
                        "volumes",
                        "variables.pod.?volumes.orValue([]).filter(v, !v.exists(k, k in " + Cel.list(VOLUME_TYPES)
                                + ")).map(v, v.name)",
                        "the volume ${found} has a type that projects cannot use; use one of "
                                + String.join(", ", VOLUME_TYPES));
    }

    private static String template(String object) {
        return "dyn(%1$s.spec).?jobTemplate.orValue(dyn(%1$s)).spec.template".formatted(object);
    }

    /**
     * An external IP would capture other pods' traffic to that address. The project {@code default} contains the API
     * server's Service.
     */
    static PolicyBuilder services() {
        return new PolicyBuilder("statemesh-services")
                .on("", List.of("services"), CREATE, UPDATE, DELETE)
                .inProjects()
                .forbid(
                        "addresses",
                        "object == null ? [] : object.spec.?externalIPs.orValue([])",
                        "spec.externalIPs has ${found}, but projects cannot claim addresses; remove the field and use an Ingress")
                .let("name", "(object == null ? oldObject : object).metadata.name")
                .require(
                        "request.namespace != 'default' || variables.name != 'kubernetes' || 'system:masters' in request.userInfo.groups",
                        "the Service default/kubernetes belongs to the API server");
    }

    /**
     * A kubelet starts a cached image without asking the registry, so the permission is checked when the pod is
     * created. Only an external registry knows who may pull its images, so the kubelet must always ask it.
     */
    static PolicyBuilder images(String registry) {
        PolicyBuilder policy = new PolicyBuilder("statemesh-images")
                .on("", List.of("pods"), CREATE)
                .inProjects()
                .let("images", "(" + Cel.containers("object.spec") + ").map(c, c.image)")
                .forbid(
                        "ids",
                        "variables.images.filter(i, i.matches('^(sha256:[0-9a-f]+|[0-9a-f]{64})$'))",
                        "the image ${found} is an image ID; use a repository with a tag or a digest")
                .let("shared", """
                        variables.images.filter(i, i.startsWith(%s))
                          .map(i, i.substring(%d).find('^[^:@]*').split('/', 2))
                          .filter(path, size(path) == 2 && path[0] != request.namespace && path != ['statemesh', 'pause'])
                        """.formatted(Cel.string(registry + "/"), registry.length() + 1))
                .require(
                        "size(variables.shared) <= " + MAX_SHARED_IMAGES,
                        "at most " + MAX_SHARED_IMAGES + " containers of a pod can use images of other projects");
        for (int i = 0; i < MAX_SHARED_IMAGES; i++) {
            policy.require(
                    """
                    size(variables.shared) <= %1$d
                      || authorizer.serviceAccount(request.namespace, object.spec.?serviceAccountName.orValue('default'))
                        .group('%2$s').resource('%3$s').namespace(variables.shared[%1$d][0]).name(variables.shared[%1$d][1])
                        .check('%4$s').allowed()
                    """.formatted(i, ApiGroup.GROUP, ImageRepository.RESOURCE, ImageRepository.PULL),
                    "the image ${variables.shared[" + i
                            + "].join('/')} belongs to another project; its owner can share it by binding the role statemesh-image-puller");
        }
        return ExternalImagePolicy.enforcedBy(policy, registry);
    }
}
