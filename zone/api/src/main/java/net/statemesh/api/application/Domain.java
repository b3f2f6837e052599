// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;
import net.statemesh.api.Labels;

/** A failure domain: the nodes that share the value of one label. */
public enum Domain {
    @JsonProperty("Node")
    NODE("node", Labels.HOSTNAME),
    @JsonProperty("Operator")
    OPERATOR("operator", Labels.OPERATOR),
    @JsonProperty("Zone")
    ZONE("zone", Labels.ZONE),
    @JsonProperty("Region")
    REGION("region", Labels.REGION);

    private final String word;
    private final String label;

    Domain(String word, String label) {
        this.word = word;
        this.label = label;
    }

    /** The human-readable name. */
    public String word() {
        return word;
    }

    /** The node label, which is also the topology key in pod specs. */
    public String label() {
        return label;
    }

    public static Optional<Domain> ofLabel(String label) {
        for (Domain domain : values()) {
            if (domain.label.equals(label)) {
                return Optional.of(domain);
            }
        }
        return Optional.empty();
    }
}
