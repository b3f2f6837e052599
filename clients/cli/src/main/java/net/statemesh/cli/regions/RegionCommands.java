// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import net.statemesh.cli.CommandEntry;

/** The command groups of this package. */
public final class RegionCommands {
    private RegionCommands() {}

    public static CommandEntry regions() {
        return CommandEntry.group(
                "regions",
                "Show regions and their zones, with capacity, prices and health.",
                CommandEntry.leaf("list", "List the regions on the chain.", ListRegions::new),
                CommandEntry.leaf("info", "Show the zones of a region.", RegionInfo::new),
                CommandEntry.leaf(
                        "apply",
                        "Register the regions and zones of a file, and allocate their address ranges.",
                        ApplyRegions::new));
    }

    public static CommandEntry zones() {
        return CommandEntry.group(
                "zones",
                "Switch between the zones that you have credentials for.",
                CommandEntry.leaf("list", "List your zones; * marks the current one.", ListZones::new),
                CommandEntry.leaf("use", "Make a zone the current one.", UseZone::new));
    }

    public static CommandEntry peers() {
        return CommandEntry.group(
                "peers",
                "Allow private traffic to other zones of the region.",
                CommandEntry.leaf(
                        "list", "List the allowed zones and projects, and whether they are connected.", ListPeers::new),
                CommandEntry.leaf(
                        "allow",
                        "Allow traffic with another zone, or with a project in it.",
                        session -> new ChangePeer(session, true)),
                CommandEntry.leaf(
                        "revoke",
                        "Withdraw a permission. Open connections stop too.",
                        session -> new ChangePeer(session, false)));
    }
}
