// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation;

import java.util.ArrayList;
import java.util.List;

/**
 * What an operation is going to do. Each entry is a full sentence in the customer's words, which names no flag and no
 * page, because the CLI and the console show the same text.
 *
 * @param question asks for the confirmation
 * @param changes what is created, changed, deleted or erased
 * @param stops what stops running or working
 * @param stays what is kept, and for how long
 * @param costs what is charged afterwards, or no longer
 */
public record OperationPlan(
        String question, List<String> changes, List<String> stops, List<String> stays, List<String> costs) {
    public OperationPlan {
        changes = List.copyOf(changes);
        stops = List.copyOf(stops);
        stays = List.copyOf(stays);
        costs = List.copyOf(costs);
    }

    public static Builder asking(String question) {
        return new Builder(question);
    }

    /** What the user agrees to. It must not contain values that change by themselves, such as a balance or an age. */
    public List<String> effects() {
        List<String> effects = new ArrayList<>(changes);
        effects.addAll(stops);
        return effects;
    }

    /** The plan as text, without its question. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        changes.forEach(sentence -> lines.add("changes  " + sentence));
        stops.forEach(sentence -> lines.add("stops    " + sentence));
        stays.forEach(sentence -> lines.add("stays    " + sentence));
        costs.forEach(sentence -> lines.add("costs    " + sentence));
        return lines;
    }

    /** Collects the sentences of a plan. */
    public static final class Builder {
        private final String question;
        private final List<String> changes = new ArrayList<>();
        private final List<String> stops = new ArrayList<>();
        private final List<String> stays = new ArrayList<>();
        private final List<String> costs = new ArrayList<>();

        private Builder(String question) {
            this.question = question;
        }

        public Builder changes(String sentence) {
            changes.add(sentence);
            return this;
        }

        public Builder stops(String sentence) {
            stops.add(sentence);
            return this;
        }

        public Builder stays(String sentence) {
            stays.add(sentence);
            return this;
        }

        public Builder costs(String sentence) {
            costs.add(sentence);
            return this;
        }

        public OperationPlan build() {
            return new OperationPlan(question, changes, stops, stays, costs);
        }
    }
}
