// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The errors of control machines, host services and upstream executables. */
public final class ClusterErrors {
    /** An option of a control machine has an invalid value. */
    public static final ErrorCode BAD_OPTION = new ErrorCode("SM-CLUSTER-001", ErrorKind.USER);
    /** The zone's address range overlaps a network of the machine. */
    public static final ErrorCode RANGE_OVERLAPS = new ErrorCode("SM-CLUSTER-002", ErrorKind.USER);
    /** Another process uses a port that a control machine needs. */
    public static final ErrorCode PORT_IN_USE = new ErrorCode("SM-CLUSTER-003", ErrorKind.USER);
    /** The machine's clock is wrong. */
    public static final ErrorCode WRONG_CLOCK = new ErrorCode("SM-CLUSTER-004", ErrorKind.USER);
    /** An upstream executable cannot be downloaded, found or run. */
    public static final ErrorCode BINARY_UNAVAILABLE = new ErrorCode("SM-CLUSTER-005", ErrorKind.PLATFORM);
    /** An upstream file does not have the expected checksum. */
    public static final ErrorCode CHECKSUM_MISMATCH = new ErrorCode("SM-CLUSTER-006", ErrorKind.PLATFORM);
    /** The version of etcd or Kubernetes is not supported, or cannot follow the installed one. */
    public static final ErrorCode UNSUPPORTED_VERSION = new ErrorCode("SM-CLUSTER-007", ErrorKind.USER);
    /** A host service cannot be started, or keeps exiting. */
    public static final ErrorCode SERVICE_FAILS = new ErrorCode("SM-CLUSTER-008", ErrorKind.PLATFORM);
    /** A host service did not become ready before the timeout. */
    public static final ErrorCode NOT_READY = new ErrorCode("SM-CLUSTER-009", ErrorKind.TIMEOUT);
    /** The machine already belongs to a zone, with other settings or in another role. */
    public static final ErrorCode MACHINE_IN_USE = new ErrorCode("SM-CLUSTER-010", ErrorKind.USER);
    /** The command must run on a control machine. */
    public static final ErrorCode NOT_A_CONTROL_MACHINE = new ErrorCode("SM-CLUSTER-011", ErrorKind.USER);
    /** An etcd operation failed. */
    public static final ErrorCode ETCD_FAILED = new ErrorCode("SM-CLUSTER-012", ErrorKind.PLATFORM);
    /** A control machine cannot be added, removed or restarted safely. */
    public static final ErrorCode MEMBERSHIP_REFUSED = new ErrorCode("SM-CLUSTER-013", ErrorKind.USER);
    /** A port of another control machine cannot be reached. */
    public static final ErrorCode UNREACHABLE = new ErrorCode("SM-CLUSTER-014", ErrorKind.PLATFORM);

    /** An upgrade must wait for other machines, or would be a downgrade. */
    public static final ErrorCode UPGRADE_REFUSED = new ErrorCode("SM-CLUSTER-015", ErrorKind.USER);

    /** The package source cannot be verified, or its package cannot be installed. */
    public static final ErrorCode PACKAGE_UNAVAILABLE = new ErrorCode("SM-CLUSTER-016", ErrorKind.PLATFORM);

    /** The upgrade of another control machine has failed. */
    public static final ErrorCode UPGRADE_FAILED = new ErrorCode("SM-CLUSTER-017", ErrorKind.PLATFORM);

    /** A step of a key rotation is not possible now, or with this input. */
    public static final ErrorCode ROTATION_REFUSED = new ErrorCode("SM-CLUSTER-020", ErrorKind.USER);

    private ClusterErrors() {}
}
