// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.api.application.Domain;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates one pod's spread, affinity and anti-affinity rules. The counts are looked up once per decision and used for
 * every node.
 */
final class TopologyRules {
    /** A spread rule with its counts. {@code least} is the count of the emptiest eligible domain. */
    private record Spread(SpreadRule rule, Map<String, Integer> replicas, int least, String ahead, String unlabelled) {
        int above(String domain) {
            return replicas.getOrDefault(domain, 0) + 1 - least;
        }
    }

    private record Neighbours(NeighbourRule rule, Map<String, Integer> replicas, String broken) {
        boolean has(NodeFacts node) {
            String domain = node.domain(rule.within());
            return domain != null && replicas.containsKey(domain);
        }
    }

    private final PodRequest pod;
    private final ApplicationIndex applications;
    private final List<Spread> spread = new ArrayList<>();
    private final List<Neighbours> near = new ArrayList<>();
    private final List<Neighbours> apart = new ArrayList<>();
    /** The names through which other pods' anti-affinity matches this pod. */
    private final List<String> repelled;

    TopologyRules(PodRequest pod, ApplicationIndex applications, Eligibility eligible) {
        this.pod = pod;
        this.applications = applications;
        for (SpreadRule rule : pod.spread()) {
            Map<String, Integer> replicas = replicas(pod.application(), rule.selection(), rule.across());
            spread.add(new Spread(
                    rule,
                    replicas,
                    least(replicas, eligible.domains(rule.across())),
                    "ahead in the spread over " + rule.across().word() + "s by maxSkew " + rule.maxSkew(),
                    "lack the label " + rule.across().label() + " to spread over"));
        }
        pod.near()
                .forEach(rule ->
                        near.add(neighbours(rule, "lack a replica of " + rule.shortName() + inTheSame(rule.within()))));
        pod.apart()
                .forEach(rule ->
                        apart.add(neighbours(rule, "kept apart from " + rule.shortName() + inTheSame(rule.within()))));
        repelled = applications.repelledAs(pod);
    }

    /** Returns why a required spread rule rejects the node, or null. */
    @Nullable
    String spreadRefusal(NodeFacts node) {
        for (Spread each : spread) {
            if (each.rule().required()) {
                String domain = node.domain(each.rule().across());
                if (domain == null) {
                    return each.unlabelled();
                }
                if (each.above(domain) > each.rule().maxSkew()) {
                    return each.ahead();
                }
            }
        }
        return null;
    }

    /** The first replica with affinity to its own application may go anywhere. */
    @Nullable
    String nearRefusal(NodeFacts node) {
        for (Neighbours each : near) {
            boolean first = each.replicas().isEmpty() && each.rule().isAbout(pod);
            if (each.rule().required() && !first && !each.has(node)) {
                return each.broken();
            }
        }
        return null;
    }

    /** Checks the pod's own anti-affinity and that of other pods. */
    @Nullable
    String apartRefusal(NodeFacts node) {
        for (Neighbours each : apart) {
            if (each.rule().required() && each.has(node)) {
                return each.broken();
            }
        }
        return !repelled.isEmpty() && isRepelling(node) ? "near replicas that keep this application apart" : null;
    }

    /** Returns the application's replicas on the node and on related nodes. A replica on the node itself counts a little more. */
    double crowding(NodeState node) {
        int own = node.replicasOf(pod.application());
        return node.facts().assessment().group().isEmpty()
                ? own
                : applications.stayingAround(pod.application(), node) + own / (own + 1.0);
    }

    /** Rates the node from 0 to 1 by its worst spread rule. */
    double spreadRate(NodeFacts node) {
        double worst = 1;
        for (Spread each : spread) {
            String domain = node.domain(each.rule().across());
            worst = Math.min(worst, domain == null ? 0 : 1.0 / Math.max(1, each.above(domain)));
        }
        return worst;
    }

    /** Returns the share of preferred affinity rules that hold, or 1 without any. */
    double neighbourRate(NodeFacts node) {
        int rules = 0;
        int kept = 0;
        for (Neighbours each : near) {
            if (!each.rule().required()) {
                rules++;
                kept += each.has(node) ? 1 : 0;
            }
        }
        for (Neighbours each : apart) {
            if (!each.rule().required()) {
                rules++;
                kept += each.has(node) ? 0 : 1;
            }
        }
        return rules == 0 ? 1 : (double) kept / rules;
    }

    private Neighbours neighbours(NeighbourRule rule, String broken) {
        return new Neighbours(rule, replicas(rule.application(), rule.selection(), rule.within()), broken);
    }

    private Map<String, Integer> replicas(String application, @Nullable Selection selection, Domain domain) {
        return selection == null
                ? applications.replicas(application, domain)
                : applications.selected(selection, domain);
    }

    private static String inTheSame(Domain domain) {
        return (domain == Domain.NODE ? " on the same " : " in the same ") + domain.word();
    }

    private boolean isRepelling(NodeFacts node) {
        for (Domain kind : Domain.values()) {
            String domain = node.domain(kind);
            for (String name : repelled) {
                if (domain != null && applications.repelling(name, kind).containsKey(domain)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Iterates over the application's domains rather than the zone's. */
    private static int least(Map<String, Integer> replicas, Map<String, Integer> eligible) {
        int used = 0;
        int least = Integer.MAX_VALUE;
        for (Map.Entry<String, Integer> each : replicas.entrySet()) {
            if (eligible.containsKey(each.getKey())) {
                used++;
                least = Math.min(least, each.getValue());
            }
        }
        return used < eligible.size() || used == 0 ? 0 : least;
    }
}
