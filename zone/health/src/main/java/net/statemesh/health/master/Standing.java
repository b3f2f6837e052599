// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.master;

/** A node's liveness as the master sees it. */
public enum Standing {
    /** No heartbeat has ever arrived, so silence means nothing. */
    NEW,
    ALIVE,
    /** Peers reach the agent, but the master does not. The pods stay. */
    LINK_CUT,
    /** The machine responds, but the agent does not. The pods stay. */
    AGENT_AWAY,
    /** No witness reached the agent or the machine. */
    DEAD
}
