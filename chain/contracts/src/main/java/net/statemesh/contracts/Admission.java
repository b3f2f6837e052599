// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

/** Whether a node may build a tower in a zone, or else why not. The constants are in the contract's order. */
public enum Admission {
    ADMITTED,
    UNKNOWN_ZONE,
    PLANNED_ZONE,
    NOT_ADMITTED,
    REVOKED
}
