// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.stores;

import static net.statemesh.cli.CommandEntry.leaf;

import net.statemesh.cli.CommandEntry;

/** The verbs of {@code deleted}. */
public final class DeletedCommands {
    private DeletedCommands() {}

    public static CommandEntry.Group group() {
        return CommandEntry.group(
                "deleted",
                "List, restore and purge deleted buckets, file systems, databases and volumes.",
                leaf("list", "List the deleted stores, and when each is erased.", ListDeleted::new),
                leaf("restore", "Bring a deleted bucket, file system or database back.", RestoreDeleted::new),
                leaf("purge", "Erase a deleted store now, to free its space.", PurgeDeleted::new));
    }
}
