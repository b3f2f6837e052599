// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.state;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The error codes of the mesh. */
public final class MeshErrors {
    /** A file in the mesh folder is missing, damaged or from a later version. */
    public static final ErrorCode BAD_FILE = new ErrorCode("SM-MESH-001", ErrorKind.PLATFORM);
    /** The mesh process cannot set up this machine. */
    public static final ErrorCode CANNOT_START = new ErrorCode("SM-MESH-002", ErrorKind.PLATFORM);
    /** A command cannot reach the mesh process. */
    public static final ErrorCode NOT_RUNNING = new ErrorCode("SM-MESH-003", ErrorKind.PLATFORM);
    /** The machine did not connect to a control machine in time. */
    public static final ErrorCode NOT_CONNECTED = new ErrorCode("SM-MESH-004", ErrorKind.TIMEOUT);
    /** No peer has the given name or address. */
    public static final ErrorCode UNKNOWN_PEER = new ErrorCode("SM-MESH-005", ErrorKind.USER);
    /** The zone has not granted a new key yet. */
    public static final ErrorCode ROTATION_PENDING = new ErrorCode("SM-MESH-006", ErrorKind.TIMEOUT);

    private MeshErrors() {}
}
