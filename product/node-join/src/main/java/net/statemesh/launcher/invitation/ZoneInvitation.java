// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

/** An invitation file of any format. */
public sealed interface ZoneInvitation permits Invitation, NodeInvitation {
    /** The name of the zone. */
    String zone();
}
