// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import net.statemesh.join.EnrollmentErrors;

/**
 * The signed request in which a node or an edge machine says what it runs, and asks for or returns the turn to upgrade.
 *
 * @param release the version of StateMesh that all its services run; empty if that is unknown
 * @param kubernetes the version of its kubelet, if it has one
 */
public record UpgradeReport(String name, String grantId, String release, String kubernetes, Step step, String message) {
    public static final String PATH = "/v1/upgrade";
    private static final int MAX_MESSAGE_CHARS = 400;

    public enum Step {
        POLL,
        /** The machine lacks the package or the kubelet, and has changed nothing. */
        BLOCK,
        START,
        FINISH,
        FAIL
    }

    /**
     * The versions that all control machines run, which are empty while they differ.
     *
     * @param obstacle why the machine cannot have the turn; after {@link Step#START}, empty means that it has it
     */
    public record Response(String release, String kubernetes, String obstacle, boolean hasFailed, int pollSeconds) {
        public Response {
            requireVersion("the zone's release", release);
            requireVersion("the zone's Kubernetes version", kubernetes);
            obstacle = printable(obstacle);
        }
    }

    public UpgradeReport {
        requireVersion("the release", release);
        requireVersion("the kubelet's version", kubernetes);
        message = printable(message);
    }

    /** Accepts an empty text. Versions become arguments of apt and dpkg. */
    public static void requireVersion(String field, String version) {
        if (!version.matches("([0-9][-A-Za-z0-9.+~:]{0,63})?")) {
            throw EnrollmentErrors.invalid(field, printable(version), "a version such as 1.2.0");
        }
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), MAX_MESSAGE_CHARS)).replaceAll("\\p{C}", " ");
    }
}
