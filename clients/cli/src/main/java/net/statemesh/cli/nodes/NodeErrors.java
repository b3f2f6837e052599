// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.nodes;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The error codes of the node commands. */
public final class NodeErrors {
    /** The drain did not complete before the timeout. */
    public static final ErrorCode DRAIN_TIMEOUT = new ErrorCode("SM-DRAIN-001", ErrorKind.TIMEOUT);
    /** The node was uncordoned while the command waited for its drain. */
    public static final ErrorCode DRAIN_ENDED = new ErrorCode("SM-DRAIN-002", ErrorKind.USER);

    private NodeErrors() {}
}
