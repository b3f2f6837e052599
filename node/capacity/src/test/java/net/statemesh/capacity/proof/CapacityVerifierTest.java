// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import net.statemesh.api.node.NodeStanding.Capacity;
import net.statemesh.capacity.proof.Measurement.Outcome;
import net.statemesh.machine.Parts;
import net.statemesh.vdf.Backend;
import net.statemesh.vdf.Discriminant;
import net.statemesh.vdf.Evaluation;
import net.statemesh.vdf.Form;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The verifier's clock advances only when a test moves it, so the load on the machine has no effect. */
@Timeout(120)
class CapacityVerifierTest {
    private static final String TOKEN = "secret";
    private static final long SPEED = 1000;
    private static final long MIB = 1 << 20;
    private static final Capacity CPU = new Capacity(500, 0, 0, 0);
    private static final Capacity MEMORY = new Capacity(0, 128 * MIB, 0, 0);

    private final Parts parts = new Parts();
    private final AtomicLong now = new AtomicLong();
    private volatile long nanosPerReading;
    private final CapacityVerifier verifier =
            new CapacityVerifier(SPEED, () -> now.addAndGet(nanosPerReading), Duration.ofMinutes(1));

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    @Tag("slow")
    void honestProverProvesEachResourceAloneAndAllTogether() throws Exception {
        List<Capacity> asked = List.of(
                CPU, MEMORY, new Capacity(0, 0, 0, 1_000_000), new Capacity(2500, 160 * MIB, 12 * MIB, 5_000_000));
        InetSocketAddress address = prover(
                        CPU, medium -> medium == Medium.DISK ? new DiskStore(folder, 0) : new MemoryStore())
                .address();

        List<Measurement> results = verifier.measure(
                asked.stream().map(one -> new Target(address, TOKEN, one)).toList());

        assertThat(results).map(Measurement::proved).isEqualTo(asked);
        assertThat(results).map(Measurement::outcome).containsOnly(Outcome.MEASURED);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void proverIgnoresAWrongToken() throws Exception {
        Target target = new Target(prover(CPU, _ -> new MemoryStore()).address(), "wrong", CPU);

        assertThat(measure(target).outcome()).isEqualTo(Outcome.UNREACHABLE);
    }

    @Test
    void proversThatShareMemoryKeepOnlyTheStepsThatFitTogether() throws Exception {
        // Beside the overhead, steps 4 and 5 of 256 MiB need 19 and 51 MiB of data in each prover.
        AtomicLong free = new AtomicLong(60 * MIB);
        ProverSession.Stores shared = _ -> new FaultyStore() {
            @Override
            public long growTo(long bytes) throws IOException {
                long start = super.growTo(bytes);
                if (free.addAndGet(start - bytes) < 0) {
                    throw new IOException("out of memory");
                }
                return start;
            }
        };
        Capacity asked = new Capacity(100, 256 * MIB, 0, 0);

        assertThat(verifier.measure(List.of(prover(asked, shared), prover(asked, shared))))
                .map(Measurement::proved)
                .containsOnly(new Capacity(100, 128 * MIB, 0, 0));
    }

    @Test
    void proverLeavesTheDiskReserveFree() throws Exception {
        Measurement result =
                measure(prover(new Capacity(500, 0, 8 * MIB, 0), _ -> new DiskStore(folder, Long.MAX_VALUE)));

        assertThat(result.proved()).isEqualTo(CPU);
        assertThat(result.message()).startsWith("The prover did not fill more disk");
    }

    @Test
    void proverThatKeepsHalfOfTheDataProvesNothing() throws Exception {
        Target target = prover(MEMORY, _ -> new FaultyStore() {
            @Override
            public byte read(long position) throws IOException {
                return super.read(position & ~1L);
            }
        });

        assertForged(measure(target));
    }

    @Test
    void resultThatWasSentBeforeTheWorkProvesNothing() throws Exception {
        assertForged(measure(scripted(CPU, wire -> {
            Evaluation evaluation = evaluateRequest(wire);
            respond(wire, BigInteger.TWO, evaluation.prove().finish());
        })));
    }

    @Test
    void invalidProofOfTheRightResultProvesNothing() throws Exception {
        assertForged(measure(scripted(CPU, wire -> {
            Evaluation evaluation = evaluateRequest(wire);
            BigInteger result = evaluation.value().a();
            byte[] proof = evaluation.prove().finish();
            proof[proof.length - 1] ^= 1;
            respond(wire, result, proof);
        })));
    }

    @Test
    void oversizedResponseIsTheProversFailure() throws Exception {
        Measurement result = measure(scripted(CPU, wire -> wire.out.writeShort(0xffff)));

        assertThat(result.outcome()).isEqualTo(Outcome.MEASURED);
        assertThat(result.proved()).isEqualTo(Capacity.NONE);
    }

    @Test
    void stallingProverFailsAloneAtTheLimit() throws Exception {
        // The honest prover is asked only for memory, so it waits for the whole CPU phase.
        Target honest = prover(MEMORY, _ -> {
            nanosPerReading = 0;
            return new MemoryStore();
        });
        Target stalling = scripted(CPU, wire -> {
            evaluateRequest(wire);
            nanosPerReading = Phase.MAX_PAUSE.toNanos();
            wire.in.readAllBytes();
            nanosPerReading = 0;
        });

        List<Measurement> results = verifier.measure(List.of(stalling, honest));

        assertThat(results).map(Measurement::proved).containsExactly(Capacity.NONE, MEMORY);
        assertThat(results.getFirst().message()).endsWith("did not finish the computation within 30 s.");
    }

    @Test
    void pauseOfTheVerifierIsNotBlamedOnTheProver() throws Exception {
        Target target = scripted(CPU, wire -> {
            Evaluation evaluation = evaluateRequest(wire);
            now.addAndGet(Duration.ofSeconds(8).toNanos());
            respond(wire, evaluation.value().a(), evaluation.prove().finish());
        });

        assertThat(measure(target).outcome()).isEqualTo(Outcome.VERIFIER_FAILED);
    }

    @Test
    void slowProverIsNotAskedToFillItsDisk() throws Exception {
        CompletableFuture<Integer> nextRequest = new CompletableFuture<>();
        measure(scripted(new Capacity(500, 0, 8 * MIB, 0), wire -> {
            Evaluation evaluation = evaluateRequest(wire);
            now.addAndGet(Duration.ofSeconds(8).toNanos());
            respond(wire, evaluation.value().a(), evaluation.prove().finish());
            wire.out.flush();
            wire.read(1); // This is the request for the proof.
            nextRequest.complete(wire.in.read());
        }));

        assertThat(nextRequest.get()).as("the end of the connection").isEqualTo(-1);
    }

    @Test
    void provedCpuFallsWithTheTime() {
        assertThat(Stream.of(0, 2250, 4250, 8250).map(millis -> CpuWork.provedMillis(1000, Duration.ofMillis(millis))))
                .containsExactly(1000L, 1000L, 500L, 250L);
        assertThat(CpuWork.of(64_000, 100_000)).isEqualTo(new CpuWork(128, 100_000));
    }

    @Test
    void groupIsDerivedFromItsSeed() {
        assertThat(CpuWork.GROUP)
                .isEqualTo(Discriminant.fromSeed("StateMesh capacity 1".getBytes(StandardCharsets.US_ASCII), 1024));
    }

    private Measurement measure(Target target) throws InterruptedException {
        return verifier.measure(List.of(target)).getFirst();
    }

    private static void assertForged(Measurement result) {
        assertThat(result)
                .isEqualTo(new Measurement(Outcome.MEASURED, Capacity.NONE, 1, "The prover sent an invalid proof."));
    }

    private static Evaluation evaluateRequest(Wire wire) throws IOException {
        wire.read(1);
        CpuWork work = new CpuWork(wire.in.readUnsignedShort(), wire.in.readLong());
        Form input = CpuWork.form(new BigInteger(wire.readField()), new BigInteger(wire.readField()));
        Evaluation evaluation = Evaluation.start(work.statement(input), Backend.JAVA);
        evaluation.advance(work.squarings());
        return evaluation;
    }

    private static void respond(Wire wire, BigInteger result, byte[] proof) throws IOException {
        wire.writeField(result.toByteArray());
        wire.writeField(proof);
    }

    private Target prover(Capacity asked, ProverSession.Stores stores) throws IOException {
        return listening(asked, new Prover(TOKEN, stores)::serve);
    }

    /** Runs the script after the warm-up. */
    private Target scripted(Capacity asked, Script<Wire> script) throws IOException {
        return listening(asked, listener -> {
            try (Wire wire = new Wire(listener.accept())) {
                wire.read(Wire.greeting(TOKEN).length + 1);
                wire.out.write(1);
                wire.out.flush();
                script.run(wire);
                wire.out.flush();
                wire.in.readAllBytes();
            }
        });
    }

    private Target listening(Capacity asked, Script<ServerSocket> server) throws IOException {
        ServerSocket listener = parts.keep(new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));
        Thread.ofPlatform().daemon().start(() -> {
            try {
                server.run(listener);
            } catch (IOException _) {
                // The test has closed the socket.
            }
        });
        return new Target((InetSocketAddress) listener.getLocalSocketAddress(), TOKEN, asked);
    }

    private interface Script<T> {
        void run(T on) throws IOException;
    }

    private static class FaultyStore implements Store {
        private final Store memory = new MemoryStore();

        @Override
        public long growTo(long bytes) throws IOException {
            return memory.growTo(bytes);
        }

        @Override
        public void write(long position, long[] words) throws IOException {
            memory.write(position, words);
        }

        @Override
        public byte read(long position) throws IOException {
            return memory.read(position);
        }

        @Override
        public void close() throws IOException {
            memory.close();
        }
    }
}
