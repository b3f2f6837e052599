// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One search for nodes that fit a pod. It visits them in the policy's order and stops when enough fit. */
final class Search {
    /** More candidates would rarely improve the result, since the best come first. */
    static final int ENOUGH = 100;
    /** Up to this many eligible nodes are sorted directly instead of filtered from all nodes. */
    private static final int FEW = 512;

    private final PodRequest pod;
    private final NodeLedger ledger;
    private final Eligibility eligible;
    private final TopologyRules around;
    private final Tallies tallies;
    private final List<NodeState> fitting = new ArrayList<>();
    private int looked;

    Search(PodRequest pod, NodeLedger ledger) {
        this.pod = pod;
        this.ledger = ledger;
        this.eligible = ledger.eligible(pod.demands());
        this.around = new TopologyRules(pod, ledger.applications(), eligible);
        this.tallies = new Tallies(pod);
    }

    Search run() {
        look(promising());
        if (fitting.isEmpty()) {
            look(others());
        }
        return this;
    }

    /** Returns the nodes to visit first, which may include ineligible ones. */
    Iterable<NodeState> promising() {
        return eligible.eligible() <= FEW
                ? ledger.few(eligible, pod.policy())
                : ledger.order().promising(pod.policy(), pod.resources().cpuMillis());
    }

    /** Returns the nodes that certainly lack capacity. */
    Iterable<NodeState> others() {
        return eligible.eligible() <= FEW
                ? List.of()
                : ledger.order().others(pod.policy(), pod.resources().cpuMillis());
    }

    private void look(Iterable<NodeState> nodes) {
        for (NodeState node : nodes) {
            if (fitting.size() == ENOUGH) {
                return;
            }
            if (eligible.allows(node)) {
                looked++;
                if (fits(node, pod.resources(), node.freeFor(pod))) {
                    fitting.add(node);
                } else {
                    tally(node);
                }
            }
        }
    }

    /** Returns whether an eligible node fits with this free capacity. */
    boolean fits(NodeState node, Resources wanted, Resources free) {
        return wanted.fitsIn(free) && keepsRules(node.facts());
    }

    boolean keepsRules(NodeFacts node) {
        return around.spreadRefusal(node) == null
                && around.nearRefusal(node) == null
                && around.apartRefusal(node) == null;
    }

    private void tally(NodeState node) {
        Resources free = node.freeFor(pod);
        String spread = around.spreadRefusal(node.facts());
        String near = around.nearRefusal(node.facts());
        String apart = around.apartRefusal(node.facts());
        int refusals = (spread == null ? 0 : 1) + (near == null ? 0 : 1) + (apart == null ? 0 : 1);
        for (Resource resource : Resource.values()) {
            refusals += resource.of(pod.resources()) > resource.of(free) ? 1 : 0;
        }
        boolean one = refusals == 1;
        for (Resource resource : Resource.values()) {
            if (resource.of(pod.resources()) > resource.of(free)) {
                tallies.lacking(resource, node, resource.of(free), one);
            }
        }
        broken("Spread", spread, one);
        broken("Near", near, one);
        broken("Apart", apart, one);
    }

    private void broken(String filter, @Nullable String reason, boolean one) {
        if (reason != null) {
            tallies.broken(filter, reason, one);
        }
    }

    List<NodeState> fitting() {
        return fitting;
    }

    Eligibility eligible() {
        return eligible;
    }

    TopologyRules around() {
        return around;
    }

    /** Returns the number of nodes that were visited or are ineligible. */
    int looked() {
        return looked + ledger.size() - eligible.eligible();
    }

    /** Returns the smallest shortfall among nodes that lack only this resource, or null. */
    Tallies.@Nullable Missing missing(Resource resource) {
        return tallies.missing(resource);
    }

    List<Tally> tallies() {
        return tallies.with(eligible.tallies());
    }

    /** Returns all reasons against a node. */
    List<Refusal> refusals(NodeState node) {
        List<Refusal> refusals = new ArrayList<>(eligible.refusals(node));
        Resources free = node.freeFor(pod);
        for (Resource resource : Resource.values()) {
            long wanted = resource.of(pod.resources());
            long has = resource.of(free);
            if (wanted > has) {
                refusals.add(new Refusal(
                        resource.filter(),
                        "lack " + resource.words(wanted),
                        new Refusal.Figure(has, resource.text(has))));
            }
        }
        add(refusals, "Spread", around.spreadRefusal(node.facts()));
        add(refusals, "Near", around.nearRefusal(node.facts()));
        add(refusals, "Apart", around.apartRefusal(node.facts()));
        return List.copyOf(refusals);
    }

    private static void add(List<Refusal> refusals, String filter, @Nullable String reason) {
        if (reason != null) {
            refusals.add(Refusal.of(filter, reason));
        }
    }

    Map<String, Double> scores(NodeState node) {
        return Score.rates(pod, node, around);
    }
}
