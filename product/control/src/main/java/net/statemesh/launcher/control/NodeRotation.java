// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.api.StatusConditions;
import net.statemesh.join.grant.LastReplicas;
import net.statemesh.join.grant.MachineEntry;
import net.statemesh.join.grant.MachineTrust;

/** Hands the zone's CAs to nodes and edge machines. Those in {@code without} are asked last, and not awaited. */
record NodeRotation(KubernetesClient client, RotationSteps steps, Set<String> without) {
    /** A restarted kubelet has reported its pods as not ready by then. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** A customer's failing pod must not hold up the rotation. */
    private static final Duration MAX_POD_WAIT = Duration.ofMinutes(2);

    /** The master needs about three minutes to move a replica to another node. */
    private static final Duration MAX_SPREAD_WAIT = Duration.ofMinutes(5);

    /** Unvouched nodes take turns for this long in total. The remaining ones then change at once. */
    private static final Duration MAX_UNVOUCHED_TURNS = Duration.ofMinutes(15);

    private static final Duration MAX_UNVOUCHED_WAIT = Duration.ofMinutes(2);

    /** Machines take turns if they restart a kubelet or a router. */
    void distribute(String authorities, boolean restartsKubelets) throws IOException {
        MachineTrust trust = new MachineTrust(client, authorities);
        Set<String> handled = new HashSet<>(without);
        while (true) {
            // Machines can enroll meanwhile.
            List<MachineEntry> behind = steps.get(() -> MachineTrust.members(client)).stream()
                    .filter(entry -> entry.isVouched() && !trust.isConfirmed(entry) && !handled.contains(entry.name()))
                    .toList();
            if (behind.isEmpty()) {
                break;
            }
            for (MachineEntry entry : behind) {
                if (!restartsKubelets && entry.edgeAddress().isEmpty()) {
                    steps.call(() -> trust.request(entry.name()));
                }
            }
            for (MachineEntry entry : behind) {
                update(trust, entry, restartsKubelets);
                handled.add(entry.name());
            }
        }
        updateUnvouched(trust, restartsKubelets);
        for (String name : without) {
            steps.call(() -> trust.request(name));
            steps.progress().done(name, "left out");
        }
    }

    /** An unvouched node can delay the rotation only briefly, and is left out if it does not confirm in time. */
    private void updateUnvouched(MachineTrust trust, boolean restartsKubelets) throws IOException {
        Supplier<List<MachineEntry>> behind = () -> MachineTrust.members(client).stream()
                .filter(entry -> !entry.isVouched() && !trust.isConfirmed(entry) && !without.contains(entry.name()))
                .toList();
        List<MachineEntry> asked = steps.get(behind);
        if (asked.isEmpty()) {
            return;
        }
        long startNanos = System.nanoTime();
        for (MachineEntry entry : asked) {
            if (restartsKubelets && System.nanoTime() - startNanos < MAX_UNVOUCHED_TURNS.toNanos()) {
                update(trust, entry, true);
            } else {
                steps.call(() -> trust.request(entry.name()));
            }
        }
        awaitBriefly(
                "unvouched nodes",
                MAX_UNVOUCHED_WAIT,
                _ -> behind.get().stream()
                        .findFirst()
                        .map(entry -> entry.name() + " has not confirmed the zone's CAs"));
        steps.get(behind).forEach(entry -> steps.progress().done(entry.name(), "left out"));
    }

    private void update(MachineTrust trust, MachineEntry entry, boolean restartsKubelet) throws IOException {
        String name = entry.name();
        if (restartsKubelet) {
            awaitBriefly(name, MAX_SPREAD_WAIT, _ -> LastReplicas.on(name, client));
        }
        Set<String> ready = restartsKubelet ? steps.get(() -> pods(name, true)) : Set.of();
        steps.call(() -> trust.request(name));
        Supplier<Optional<String>> missing =
                () -> trust.isBehind(name) ? Optional.of("it has not confirmed the zone's CAs") : Optional.empty();
        if (!entry.isVouched()) {
            awaitBriefly(name, MAX_UNVOUCHED_WAIT, _ -> missing.get());
            if (steps.get(missing).isPresent()) {
                return;
            }
        }
        steps.await(
                name,
                missing::get,
                "start the machine, and upgrade it if it runs an earlier release",
                "or go on without it: --without " + name);
        awaitBriefly(
                name,
                MAX_POD_WAIT,
                elapsed -> ready.isEmpty()
                                || (elapsed.compareTo(SETTLING) > 0 && Collections.disjoint(ready, pods(name, false)))
                        ? Optional.empty()
                        : Optional.of("waiting for its pods to be ready"));
        steps.progress().done(name, restartsKubelet ? "has new certificates" : "refuses the old keys");
    }

    /** Goes on after the limit, and always before the step would time out. */
    private void awaitBriefly(String name, Duration limit, Function<Duration, Optional<String>> missing)
            throws IOException {
        Duration longest =
                Collections.min(List.of(limit, steps.progress().timeout().dividedBy(2)));
        long startNanos = System.nanoTime();
        steps.await(name, () -> {
            Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
            return elapsed.compareTo(longest) > 0 ? Optional.empty() : missing.apply(elapsed);
        });
    }

    private Set<String> pods(String node, boolean areReady) {
        return client.pods().inAnyNamespace().withField("spec.nodeName", node).list().getItems().stream()
                .filter(pod -> !StatusConditions.isFinished(pod) && StatusConditions.isReady(pod) == areReady)
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet());
    }
}
