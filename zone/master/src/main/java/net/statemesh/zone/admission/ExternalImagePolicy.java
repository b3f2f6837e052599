// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

/**
 * Sets {@code imagePullPolicy: Always} for images of external registries, so that the registry checks the pod's
 * credentials even if the node has cached the image. Unlike the admission plugin {@code AlwaysPullImages}, it exempts
 * the zone's registry, whose images must restart while the control plane is down.
 */
final class ExternalImagePolicy {
    private static final String NAME = "statemesh-external-images";

    /** A node does not pull from its loopback address, so its operator has imported every image with this prefix. */
    private static final String PRELOADED = "localhost/";

    private ExternalImagePolicy() {}

    static MutatingPolicyBuilder alwaysPulling(String registry) {
        String isUnchecked = isUnchecked(registry);
        return new MutatingPolicyBuilder(NAME)
                .on("", "pods", PolicyBuilder.CREATE)
                .inProjects()
                .when("external", "(%s).exists(c, %s)".formatted(Cel.containers("object.spec"), isUnchecked))
                .patch(patch("containers", isUnchecked) + " + " + patch("initContainers", isUnchecked));
    }

    /**
     * Makes a policy deny the pods that {@link #alwaysPulling} has missed. The policy must not match updates, because
     * the pods of earlier releases cannot change their pull policy.
     */
    static PolicyBuilder enforcedBy(PolicyBuilder policy, String registry) {
        return policy.forbid(
                "unchecked",
                "(%s).filter(c, %s).map(c, c.image)".formatted(Cel.containers("object.spec"), isUnchecked(registry)),
                "the external image ${found} needs imagePullPolicy: Always, which the policy " + NAME
                        + " has not set; if this lasts, ask the zone's administrator to restore the policy with: statemesh zone upgrade");
    }

    private static String isUnchecked(String registry) {
        return "c.imagePullPolicy != 'Always' && !c.image.startsWith(%s) && !c.image.startsWith(%s)"
                .formatted(Cel.string(registry + "/"), Cel.string(PRELOADED));
    }

    private static String patch(String field, String condition) {
        return """
                object.spec.?%1$s.orValue([]).transformList(i, c, %2$s,
                  JSONPatch{op: 'add', path: '/spec/%1$s/' + string(i) + '/imagePullPolicy', value: 'Always'})""".formatted(field, condition);
    }
}
