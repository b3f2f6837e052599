// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.capacity.assess.Challenge.End;
import net.statemesh.capacity.assess.Challenge.Report;
import net.statemesh.capacity.proof.CapacityVerifier;
import net.statemesh.capacity.proof.Measurement;
import net.statemesh.capacity.proof.ProverPod;
import net.statemesh.capacity.proof.Target;
import net.statemesh.machine.Ipv4Range;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the pods of related nodes' challenges, and has them measured together. */
final class ChallengePods {
    /** This includes the first pull of the image. */
    static final Duration START_LIMIT = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger(ChallengePods.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Set<String> PULL_FAILURES = Set.of("ErrImagePull", "ImagePullBackOff", "RegistryUnavailable");

    /** Tests replace the {@link CapacityVerifier}. */
    @FunctionalInterface
    interface Verifier {
        List<Measurement> measure(long coreSpeed, List<Target> targets) throws InterruptedException;
    }

    private record Started(Challenge challenge, String uid, String token) {
        Optional<Pod> pod(ZoneView zone) {
            return zone.podsOn(challenge.name()).stream()
                    .filter(pod -> uid.equals(pod.getMetadata().getUid()) && pod.getStatus() != null)
                    .findFirst();
        }

        /** The node reports the address, so it must not be able to direct the verifier elsewhere. */
        Optional<Target> target(ZoneView zone) {
            return pod(zone)
                    .filter(pod -> "Running".equals(pod.getStatus().getPhase()))
                    .map(pod -> pod.getStatus().getPodIP())
                    .filter(address -> Ipv4Range.parse(
                                    Objects.toString(challenge.node().getSpec().getPodCIDR(), ""))
                            .flatMap(range -> Ipv4Range.parse(address + "/32").filter(range::contains))
                            .isPresent())
                    .map(address -> new Target(
                            new InetSocketAddress(InetAddress.ofLiteral(address), ProverPod.PORT),
                            token,
                            challenge.asked()));
        }

        boolean isDown(ZoneView zone) {
            return zone.nodes().stream()
                    .noneMatch(node -> node.getMetadata().getName().equals(challenge.name())
                            && NodeLife.of(node) == NodeLife.READY);
        }

        /** Related nodes do not wait for one that has gone down. */
        boolean isPending(ZoneView zone) {
            return target(zone).isEmpty()
                    && !isDown(zone)
                    && pod(zone).filter(StatusConditions::isFinished).isEmpty();
        }
    }

    private final KubernetesClient client;
    private final Supplier<Optional<ZoneView>> view;
    private final Verifier verifier;
    private final InstantSource clock;

    ChallengePods(KubernetesClient client, Supplier<Optional<ZoneView>> view, Verifier verifier, InstantSource clock) {
        this.client = client;
        this.view = view;
        this.verifier = verifier;
        this.clock = clock;
    }

    /** Blocks, and returns a report for each node's name. The caller removes the pods. */
    Map<String, Report> run(List<Challenge> challenges, String image, long coreSpeed) throws InterruptedException {
        List<Started> all = challenges.stream()
                .map(challenge -> start(challenge, image, coreSpeed))
                .toList();
        Instant deadline = clock.instant().plus(START_LIMIT);
        boolean hadImage = true;
        while (true) {
            ZoneView zone = view.get().orElse(null);
            if (zone != null) {
                hadImage &= zone.proverImage().isPresent();
                if (all.stream().noneMatch(each -> each.isPending(zone))
                        || clock.instant().isAfter(deadline)) {
                    return measure(all, zone, coreSpeed, hadImage);
                }
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** It does not wait for the node, which could otherwise postpone its next challenge. */
    void remove(Pod pod) {
        client.pods()
                .inNamespace(NodeStanding.CHALLENGE_NAMESPACE)
                .withName(pod.getMetadata().getName())
                .withGracePeriod(0)
                .delete();
    }

    /** The pod has its node's name, so that a node never has two. */
    private Started start(Challenge challenge, String image, long coreSpeed) {
        String token = ProverPod.newToken();
        Pod pod = new PodBuilder()
                .withMetadata(ObjectMetadata.named(NodeStanding.CHALLENGE_NAMESPACE, challenge.name()))
                .withNewSpecLike(ProverPod.spec(image, token, challenge.asked(), coreSpeed))
                .withNodeName(challenge.name())
                .withPriorityClassName(AssessorManifests.PRIORITY_CLASS)
                .addNewToleration()
                .withOperator("Exists")
                .endToleration()
                .editFirstContainer()
                .editResources()
                .addToRequests("cpu", Quantities.ofCpuMillis(NodeStanding.CHALLENGE_CPU_MILLIS))
                .addToRequests("memory", Quantities.ofBytes(0))
                .endResources()
                .endContainer()
                .endSpec()
                .build();
        String uid = client.resource(pod).create().getMetadata().getUid();
        LOG.info("event=challenge-started node={} asked=\"{}\"", challenge.name(), challenge.asked());
        return new Started(challenge, uid, token);
    }

    private Map<String, Report> measure(List<Started> all, ZoneView zone, long coreSpeed, boolean hadImage)
            throws InterruptedException {
        Map<String, Report> reports = new HashMap<>();
        List<String> names = new ArrayList<>();
        List<Target> targets = new ArrayList<>();
        for (Started each : all) {
            String name = each.challenge().name();
            Optional<Target> target = each.target(zone);
            if (target.isPresent()) {
                names.add(name);
                targets.add(target.get());
            } else if (each.isDown(zone)) {
                reports.put(name, Report.without(End.EXCUSED, "The node was not ready."));
            } else if (hadImage) {
                reports.put(
                        name,
                        each.pod(zone)
                                .map(ChallengePods::notStarted)
                                .orElseGet(() -> Report.without(End.JUDGED, "The challenge pod was deleted.")));
            } else {
                reports.put(name, Report.without(End.VOID, "The registry did not have the prover's image."));
            }
        }
        List<Measurement> measured = targets.isEmpty() ? List.of() : verifier.measure(coreSpeed, targets);
        for (int i = 0; i < names.size(); i++) {
            Measurement each = measured.get(i);
            End end = each.outcome() == Measurement.Outcome.VERIFIER_FAILED ? End.VOID : End.JUDGED;
            reports.put(names.get(i), new Report(end, each.proved(), each.slowness(), each.message()));
        }
        return reports;
    }

    /** A kubelet under disk or process pressure, which a customer can cause, rejects pods as {@code Evicted}. */
    private static Report notStarted(Pod pod) {
        String reason = Stream.concat(
                        Stream.of(pod.getStatus().getReason()),
                        pod.getStatus().getContainerStatuses().stream()
                                .flatMap(container -> Stream.ofNullable(container.getState()))
                                .flatMap(state -> Stream.concat(
                                        Stream.ofNullable(state.getWaiting()).map(waiting -> waiting.getReason()),
                                        Stream.ofNullable(state.getTerminated()).map(ended -> ended.getReason()))))
                .filter(word -> word != null && word.matches("\\w{1,40}"))
                .findFirst()
                .orElse("no status");
        boolean isExcused = PULL_FAILURES.contains(reason) || reason.equals("Evicted");
        return Report.without(
                isExcused ? End.EXCUSED : End.JUDGED, "The challenge pod did not start (" + reason + ").");
    }
}
