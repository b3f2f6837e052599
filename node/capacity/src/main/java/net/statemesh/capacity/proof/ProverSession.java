// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.io.Closeable;
import java.io.IOException;
import java.math.BigInteger;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import net.statemesh.vdf.Backend;
import net.statemesh.vdf.Evaluation;
import net.statemesh.vdf.Form;

/** Responds to the requests of one authenticated connection, and holds their data until it ends. */
final class ProverSession implements Closeable {
    private static final int WARM_UP_SQUARINGS = 15_000;

    /** Opens an empty store. */
    @FunctionalInterface
    interface Stores {
        Store open(Medium medium) throws IOException;
    }

    @FunctionalInterface
    private interface Lane<T> {
        T run(int index) throws IOException;
    }

    private final Wire wire;
    private final Stores stores;
    private final Map<Medium, Store> held = new EnumMap<>(Medium.class);
    private List<Evaluation> evaluations = List.of();

    ProverSession(Wire wire, Stores stores) {
        this.wire = wire;
        this.stores = stores;
    }

    void run() throws IOException {
        for (int code = wire.in.read(); code >= 0; code = wire.in.read()) {
            switch (code) {
                case Wire.WARM_UP -> wire.out.write(WarmUp.LANES);
                case Wire.SQUARE -> square();
                case Wire.PROVE -> prove();
                case Wire.FILL -> fill();
                case Wire.WALK -> walk();
                case Wire.SEND -> send();
                default -> throw new ProtocolException("the request " + code + " is unknown");
            }
            wire.out.flush();
        }
    }

    /** Initializing this class runs the timed code, once in a process. */
    private static final class WarmUp {
        static final int LANES = evaluate(new CpuWork(1, WARM_UP_SQUARINGS), List.of(CpuWork.GROUP.generator()))
                .size();
    }

    private void square() throws IOException {
        CpuWork work = new CpuWork(wire.in.readUnsignedShort(), wire.in.readLong());
        List<Form> inputs = new ArrayList<>();
        for (int lane = 0; lane < work.lanes(); lane++) {
            inputs.add(CpuWork.form(new BigInteger(wire.readField()), new BigInteger(wire.readField())));
        }
        evaluations = evaluate(work, inputs);
        for (Evaluation evaluation : evaluations) {
            wire.writeField(evaluation.value().a().toByteArray());
        }
    }

    private static List<Evaluation> evaluate(CpuWork work, List<Form> inputs) {
        return inParallel(work.lanes(), lane -> {
            Evaluation evaluation = Evaluation.start(work.statement(inputs.get(lane)), Backend.fastest());
            evaluation.advance(work.squarings());
            return evaluation;
        });
    }

    private void prove() throws IOException {
        for (byte[] proof : inParallel(
                evaluations.size(), lane -> evaluations.get(lane).prove().finish())) {
            wire.writeField(proof);
        }
        evaluations = List.of();
    }

    private void fill() throws IOException {
        Medium medium = Medium.valueOf(wire.in.readUTF());
        long chunks = wire.in.readLong();
        byte[] seed = wire.read(Wire.SEED_BYTES);
        int threads = wire.in.readUnsignedShort();
        Store store = store(medium);
        long first = store.growTo(chunks * medium.chunkBytes) / medium.chunkBytes;
        AtomicLong next = new AtomicLong(first);
        inParallel(threads, thread -> {
            long[] words = medium.newChunk();
            for (long chunk = next.getAndIncrement(); chunk < chunks; chunk = next.getAndIncrement()) {
                Chunks.generate(seed, chunk, words);
                store.write(chunk * medium.chunkBytes, words);
            }
            return thread;
        });
        if (first == 0) {
            // This compiles the walk before it is timed.
            new Walk(medium, 1, seed).read(store);
        }
        wire.out.write(1);
    }

    private void walk() throws IOException {
        Medium medium = Medium.valueOf(wire.in.readUTF());
        wire.out.write(new Walk(medium, wire.in.readLong(), wire.read(Wire.SEED_BYTES)).read(store(medium)));
    }

    private void send() throws IOException {
        SplittableRandom data = new SplittableRandom(wire.in.readLong());
        byte[] block = new byte[Wire.BLOCK_BYTES];
        for (long left = wire.in.readLong(); left > 0; left--) {
            data.nextBytes(block);
            wire.out.write(block);
        }
    }

    private Store store(Medium medium) throws IOException {
        Store store = held.get(medium);
        if (store == null) {
            store = stores.open(medium);
            held.put(medium, store);
        }
        return store;
    }

    private static <T> List<T> inParallel(int lanes, Lane<T> lane) {
        List<Future<T>> results;
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            results = IntStream.range(0, lanes)
                    .mapToObj(index -> threads.submit(() -> lane.run(index)))
                    .toList();
        }
        for (Future<T> result : results) {
            if (result.state() == Future.State.FAILED) {
                throw new IllegalStateException("a thread of the prover failed", result.exceptionNow());
            }
        }
        return results.stream().map(Future::resultNow).toList();
    }

    @Override
    public void close() throws IOException {
        for (Store store : held.values()) {
            store.close();
        }
    }
}
