// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Map;
import java.util.Set;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.Host;

/** What voters are asked. The one that leads answers with a {@link View}. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(Question.Decide.class),
    @JsonSubTypes.Type(Question.LookUp.class),
    @JsonSubTypes.Type(Question.Report.class),
    @JsonSubTypes.Type(Question.Survey.class)
})
public sealed interface Question {
    /** Shows the volume afterwards. */
    record Decide(Command command) implements Question {}

    record LookUp(String volume) implements Question {}

    /** Shows the volumes that the node has a copy or the head of. */
    record Report(NodeReport report) implements Question {}

    /**
     * Of the controller; shows everything.
     *
     * @param complete whether the zone has no other nodes than these
     * @param users for each volume in the API, the nodes with a pod that uses it; empty where nodes vote
     */
    record Survey(Map<String, Standing> nodes, boolean complete, Map<String, Set<String>> users) implements Question {
        public Survey {
            users = users == null ? Map.of() : users; // earlier versions send none
        }

        public Survey(Map<String, Standing> nodes, boolean complete) {
            this(nodes, complete, Map.of());
        }

        public Survey(Map<String, Standing> nodes) {
            this(nodes, false);
        }
    }

    /** What the zone knows of a node. */
    record Standing(String operator, Host.Use use) {}
}
