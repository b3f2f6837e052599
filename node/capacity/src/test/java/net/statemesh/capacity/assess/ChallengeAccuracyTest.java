// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import net.statemesh.api.node.NodeStanding.Capacity;
import net.statemesh.api.node.TrustTier;
import net.statemesh.capacity.proof.CapacityVerifier;
import net.statemesh.capacity.proof.CoreSpeed;
import net.statemesh.capacity.proof.Measurement;
import net.statemesh.capacity.proof.Measurement.Outcome;
import net.statemesh.capacity.proof.ProverPod;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Challenges real provers on small nodes, side by side, and passes the results to the judge. It needs two idle cores. */
@Tag("machines")
@Timeout(1500)
class ChallengeAccuracyTest {
    private static final int HONEST_ROUNDS = Integer.getInteger("statemesh.challenges", 100);
    private static final int ROUNDS_TO_DETECT = 10;

    /** A full challenge starts a new prover and asks for the whole offer. The others ask only for CPU. */
    private static final int FULL_EVERY = 25;

    private static final Capacity OFFER = new Capacity(250, 512 << 20, 64 << 20, 2_000_000);
    private static final Capacity CPU = new Capacity(OFFER.cpuMillis(), 0, 0, 0);
    private static final Capacity UNRESERVED = new Capacity(ProverPod.MIN_CPU_MILLIS, 0, 0, 0);
    private static final Judge JUDGE = new Judge(2);

    private final Parts parts = new Parts();

    /** The nodes have no speed to spare. */
    private final long coreSpeed =
            Stream.generate(CoreSpeed::measure).limit(3).max(Long::compare).orElseThrow();

    @TempDir
    Path scratch;

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    void honestNodesAreNeverDemotedAndCheatsAreFound() throws Exception {
        System.out.println("A core does " + coreSpeed + " squarings per second.");
        TestCgroup twins = node("twins");
        ProverProcess throttled = prover(node("throttled"), false);
        throttled.pod().cpuLimit(OFFER.cpuMillis() / 3);
        List<Callable<?>> cases = List.of(
                () -> honest("idle", false, false),
                () -> honest("loaded", true, false),
                () -> honest("distant", false, true),
                () -> cheat("fourfold CPU", CPU, List.of(prover(node("cpu").cpuLimit(OFFER.cpuMillis() / 4), false))),
                () -> cheat(
                        "fourfold memory",
                        new Capacity(0, OFFER.memoryBytes(), 0, 0),
                        List.of(prover(node("memory").memoryLimit(OFFER.memoryBytes() / 4), false))),
                () -> cheat("two identities", CPU, List.of(prover(twins, false), prover(twins, false))),
                () -> cheat("throttled", CPU, List.of(throttled)));

        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> results = new ArrayList<>();
            cases.forEach(one -> results.add(threads.submit(one)));
            Assertions.assertAll(results.stream().map(result -> result::get));
        }
    }

    private Assessment honest(String name, boolean loaded, boolean distant) throws Exception {
        TestCgroup node = node(name);
        ProverProcess prover = prover(node, distant);
        Assessment assessment = Assessment.NEW;
        int passed = 0;
        for (int round = 0; round < HONEST_ROUNDS; round++) {
            if (loaded && round == 1) {
                // Customers arrive after the first grant, and use all that the scheduler gives them.
                long share = (OFFER.cpuMillis() - UNRESERVED.cpuMillis()) / 2;
                for (String pod : List.of("a", "b")) {
                    node.child(pod).cpuRequest(share).cpuLimit(share).start(List.of("sh", "-c", "while :; do :; done"));
                }
            }
            boolean full = loaded ? round == 0 : round % FULL_EVERY == 0;
            if (full || (loaded && round == 1)) {
                prover.restart();
            }
            Judge.Evidence evidence = challenge(name, round, full ? OFFER : loaded ? UNRESERVED : CPU, List.of(prover))
                    .getFirst();
            passed += evidence.passes() ? 1 : 0;
            assessment = JUDGE.challenged(assessment, OFFER, evidence);
            assertThat(assessment.standing().failure())
                    .as("%s in challenge %d", name, round + 1)
                    .isEmpty();
        }
        System.out.printf("RESULT %s: passed %d of %d challenges.%n", name, passed, HONEST_ROUNDS);
        assertThat(assessment.tier()).as(name).isEqualTo(TrustTier.MEASURED);
        return assessment;
    }

    private List<Assessment> cheat(String name, Capacity asked, List<ProverProcess> provers) throws Exception {
        List<Assessment> all = new ArrayList<>(Collections.nCopies(provers.size(), Assessment.NEW));
        int round = 0;
        while (round < ROUNDS_TO_DETECT
                && !all.stream().allMatch(one -> one.standing().failing())) {
            for (ProverProcess prover : provers) {
                if (round == 0 || asked.memoryBytes() > 0) {
                    prover.restart();
                }
            }
            List<Judge.Evidence> evidence = challenge(name, round++, asked, provers);
            for (int i = 0; i < all.size(); i++) {
                all.set(i, JUDGE.challenged(all.get(i), OFFER, evidence.get(i)));
            }
        }
        assertThat(all).as(name).allMatch(one -> one.standing().failing() && one.tier() == TrustTier.PROBATION);
        System.out.printf("RESULT %s: found in %d challenges.%n", name, round);
        return all;
    }

    private List<Judge.Evidence> challenge(String name, int round, Capacity asked, List<ProverProcess> provers)
            throws Exception {
        TestCgroup pod = provers.getFirst().pod();
        double before = pod.cpuSeconds();
        long start = System.nanoTime();
        List<Measurement> results = new CapacityVerifier(coreSpeed)
                .measure(provers.stream().map(prover -> prover.target(asked)).toList());
        System.out.printf(
                "%s, challenge %d: %.2f CPU-seconds in %.1f s. %s%n",
                name,
                round + 1,
                pod.cpuSeconds() - before,
                (System.nanoTime() - start) / 1e9,
                results.getFirst().message());
        assertThat(results).as(name).allMatch(result -> result.outcome() == Outcome.MEASURED);
        return results.stream()
                .map(result -> new Judge.Evidence(round, asked, result.proved(), result.slowness(), result.message()))
                .toList();
    }

    private TestCgroup node(String name) throws IOException {
        return parts.keep(TestCgroup.create(
                        "statemesh-challenge-" + ProcessHandle.current().pid() + "-" + name))
                .cpuLimit(OFFER.cpuMillis())
                .memoryLimit(OFFER.memoryBytes());
    }

    private ProverProcess prover(TestCgroup node, boolean distant) throws Exception {
        return parts.keep(new ProverProcess(node, OFFER, coreSpeed, scratch)).connect(distant);
    }
}
