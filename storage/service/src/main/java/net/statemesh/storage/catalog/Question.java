// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Map;
import java.util.Set;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.Host;

/** A query to the voters. The leader responds with a {@link View}. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(Question.Decide.class),
    @JsonSubTypes.Type(Question.LookUp.class),
    @JsonSubTypes.Type(Question.Report.class),
    @JsonSubTypes.Type(Question.Survey.class)
})
public sealed interface Question {
    /** Submits a command and returns the volume's state, even if the command was ignored. */
    record Decide(Command command) implements Question {}

    record LookUp(String volume) implements Question {}

    /** Returns at least the volumes that have a replica or their primary on the node. */
    record Report(NodeReport report) implements Question {}

    /**
     * The controller's query for the whole catalog.
     *
     * @param complete whether {@code nodes} lists all nodes of the zone
     * @param users for each volume in the API, the nodes with a pod that uses it; empty where nodes vote
     * @param lowestTiers by volume; a volume without an entry needs vouched nodes
     */
    record Survey(
            Map<String, Standing> nodes,
            boolean complete,
            Map<String, Set<String>> users,
            Map<String, Host.Tier> lowestTiers)
            implements Question {
        public Survey {
            users = users == null ? Map.of() : users; // earlier versions send none
            lowestTiers = lowestTiers == null ? Map.of() : lowestTiers;
        }

        public Survey(Map<String, Standing> nodes, boolean complete, Map<String, Set<String>> users) {
            this(nodes, complete, users, Map.of());
        }

        public Survey(Map<String, Standing> nodes, boolean complete) {
            this(nodes, complete, Map.of());
        }

        public Survey(Map<String, Standing> nodes) {
            this(nodes, false);
        }
    }

    /**
     * A node's failure domain and availability for replicas.
     *
     * @param provenBytes limits the capacity of an unvouched node
     */
    record Standing(String operator, Host.Use use, Host.Tier tier, long provenBytes) {
        public Standing {
            tier = tier == null ? Host.Tier.VOUCHED : tier; // earlier versions send none
        }

        public Standing(String operator, Host.Use use) {
            this(operator, use, Host.Tier.VOUCHED, 0);
        }

        public boolean isVouched() {
            return tier == Host.Tier.VOUCHED;
        }
    }
}
