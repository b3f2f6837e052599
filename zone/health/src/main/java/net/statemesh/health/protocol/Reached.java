// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.protocol;

/** How much of a node a witness reached. */
public enum Reached {
    /** The agent sent an authenticated response. */
    AGENT,
    /** Only the machine responded. Containers may still be running. */
    MACHINE,
    NOTHING
}
