// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.process.SystemCommand;

/**
 * An nftables table that a reload of the machine's firewall can delete. {@link TableWatch} reports that.
 *
 * @param witness a chain that is cheap to list and has a rule with a counter or a {@code goto}
 */
public record NftTable(String family, String name, String witness) {
    /** Runs a script as one transaction. */
    public static void apply(String script) {
        SystemCommand.output(NodeErrors.NETWORK, List.of("nft", "-f", "-"), script);
    }

    /** Adding the table first lets the deletion succeed if there is none. */
    public String removal() {
        return "add table " + this + "\ndelete table " + this + "\n";
    }

    public void replace(String script) {
        apply(removal() + script);
    }

    public void remove() {
        apply(removal());
    }

    /** Detects a deleted or flushed table, but not changed rules. */
    public boolean isIntact() {
        try {
            String chain =
                    SystemCommand.output(NodeErrors.NETWORK, List.of("nft", "list chain " + this + " " + witness), "");
            return chain.contains("counter ") || chain.contains("goto ");
        } catch (StateMeshException _) {
            return false;
        }
    }

    @Override
    public String toString() {
        return family + " " + name;
    }
}
