// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import org.jspecify.annotations.NullMarked;

/** The error codes of the node agent and the pod network. */
@NullMarked
public final class NodeErrors {
    /** The agent's configuration cannot be read or contradicts itself. */
    public static final ErrorCode CONFIGURATION = new ErrorCode("SM-NODE-001", ErrorKind.USER);
    /** A call to containerd failed. */
    public static final ErrorCode RUNTIME = new ErrorCode("SM-NODE-002", ErrorKind.PLATFORM);
    /** A call to containerd timed out. */
    public static final ErrorCode RUNTIME_TIMEOUT = new ErrorCode("SM-NODE-003", ErrorKind.TIMEOUT);
    /** A file or folder of the agent could not be read, written or mounted. */
    public static final ErrorCode STATE = new ErrorCode("SM-NODE-004", ErrorKind.PLATFORM);
    /** The pod requests a feature that this node does not provide. */
    public static final ErrorCode POD_REFUSED = new ErrorCode("SM-NODE-005", ErrorKind.USER);
    /** A container cannot be configured, usually because a Secret, ConfigMap or key does not exist. */
    public static final ErrorCode REFERENCE_MISSING = new ErrorCode("SM-NODE-006", ErrorKind.USER);
    /** The network of the node could not be set up. */
    public static final ErrorCode NETWORK = new ErrorCode("SM-NODE-007", ErrorKind.PLATFORM);
    /** The agent's own HTTPS server could not start. */
    public static final ErrorCode SERVER = new ErrorCode("SM-NODE-008", ErrorKind.PLATFORM);

    /** A claim's volume cannot be mounted or released yet. The agent retries. */
    public static final ErrorCode VOLUME = new ErrorCode("SM-NODE-009", ErrorKind.PLATFORM);

    private NodeErrors() {}
}
