// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** Every way in which a machine can fail to join a zone or to leave it. */
public final class JoinErrors {
    /** The machine lacks something that a node needs. */
    public static final ErrorCode MACHINE_LACKS = new ErrorCode("SM-JOIN-001", ErrorKind.USER);
    /** A node cannot have this name, or another machine has it. */
    public static final ErrorCode BAD_NAME = new ErrorCode("SM-JOIN-002", ErrorKind.USER);
    /** The machine, or the operator's key, is in a zone already, in another way than it is asked to be. */
    public static final ErrorCode JOINED_OTHERWISE = new ErrorCode("SM-JOIN-003", ErrorKind.USER);
    /** The cluster does not take the invitation, or the node's certificate: it has expired or was taken back. */
    public static final ErrorCode NOT_ADMITTED = new ErrorCode("SM-JOIN-004", ErrorKind.NOT_AUTHORISED);
    /** The zone's Kubernetes cannot be reached from this machine. */
    public static final ErrorCode NO_CLUSTER = new ErrorCode("SM-JOIN-005", ErrorKind.PLATFORM);
    /** A step of joining or leaving was not done after the time given; the same command goes on from there. */
    public static final ErrorCode NOT_IN_TIME = new ErrorCode("SM-JOIN-006", ErrorKind.TIMEOUT);
    /** A service of the node does not start, ends again and again, or does not end its pods. */
    public static final ErrorCode UNIT_FAILS = new ErrorCode("SM-JOIN-007", ErrorKind.PLATFORM);
    /** Another command is joining or leaving on this machine. */
    public static final ErrorCode BUSY = new ErrorCode("SM-JOIN-008", ErrorKind.USER);

    /** The chain lists no such zone that accepts this machine without an invitation. */
    public static final ErrorCode NO_OPEN_ZONE = new ErrorCode("SM-JOIN-009", ErrorKind.USER);
    /** The latency between this machine and the zone exceeds the zone's limit. */
    public static final ErrorCode TOO_FAR = new ErrorCode("SM-JOIN-010", ErrorKind.USER);
    /** The operator's key is missing, or its account cannot pay for the bonds and the gas. */
    public static final ErrorCode NO_FUNDS = new ErrorCode("SM-JOIN-011", ErrorKind.USER);

    private JoinErrors() {}
}
