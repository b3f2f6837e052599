// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.precompile;

import static java.lang.foreign.ValueLayout.ADDRESS;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * Addresses 0x0b to 0x11 (EIP-2537): operations on BLS12-381. Input of the wrong length, or with an invalid point,
 * fails the call.
 */
final class Bls12Curve {
    private Bls12Curve() {}

    /** Adds two points, which need not be in the subgroup. */
    record Addition(Bls12Group group, long cost) implements Precompile {
        @Override
        public long gas(Bytes input) {
            return cost;
        }

        @Override
        public Optional<Bytes> run(Bytes input) {
            if (input.size() != 2 * group.pointBytes()) {
                return Optional.empty();
            }
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment first = group.readPoint(arena, input, 0);
                MemorySegment second = group.readPoint(arena, input, group.pointBytes());
                if (first == null || second == null) {
                    return Optional.empty();
                }
                MemorySegment sum = group.projective(arena, first);
                group.addTo(sum, group.projective(arena, second));
                return Optional.of(group.encode(arena, sum));
            }
        }
    }

    /** Sums the products of points and scalars. */
    record MultiScalarProduct(Bls12Group group, long termGas) implements Precompile {
        private int termBytes() {
            return group.pointBytes() + Word.BYTES;
        }

        @Override
        public long gas(Bytes input) {
            return Bls12Discounts.gas(group, input.size() / termBytes(), termGas);
        }

        @Override
        public Optional<Bytes> run(Bytes input) {
            if (input.isEmpty() || input.size() % termBytes() != 0) {
                return Optional.empty();
            }
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment sum = group.infinity(arena);
                for (int at = 0; at < input.size(); at += termBytes()) {
                    MemorySegment point = group.readSubgroupPoint(arena, input, at);
                    if (point == null) {
                        return Optional.empty();
                    }
                    if (!group.isInfinity(point)) {
                        byte[] scalar = InputWords.bytes(input, (long) at + group.pointBytes(), Word.BYTES);
                        group.addTo(sum, group.multiply(arena, point, scalar));
                    }
                }
                return Optional.of(group.encode(arena, sum));
            }
        }
    }

    /** Maps a field element to a point of the subgroup. */
    record Mapping(Bls12Group group, long cost) implements Precompile {
        @Override
        public long gas(Bytes input) {
            return cost;
        }

        @Override
        public Optional<Bytes> run(Bytes input) {
            if (input.size() != group.coordinateBytes()) {
                return Optional.empty();
            }
            try (Arena arena = Arena.ofConfined()) {
                return Optional.ofNullable(group.readCoordinates(arena, input, 0, 1))
                        .map(element -> group.encode(arena, group.map(arena, element)));
            }
        }
    }

    /** Checks whether the product of the pairings of points in G1 and G2 is one. */
    static final class PairingCheck implements Precompile {
        private static final long BASE_GAS = 37_700;
        private static final long PAIR_GAS = 32_600;
        private static final int PAIR_BYTES = Bls12Group.G1.pointBytes() + Bls12Group.G2.pointBytes();
        private static final int FP12_BYTES = 12 * Bls12Group.FP_BYTES;
        private static final BlstFunction MILLER_LOOP =
                BlstFunction.procedure("blst_miller_loop", ADDRESS, ADDRESS, ADDRESS);
        private static final BlstFunction MULTIPLY = BlstFunction.procedure("blst_fp12_mul", ADDRESS, ADDRESS, ADDRESS);
        private static final BlstFunction FINAL_POWER = BlstFunction.procedure("blst_final_exp", ADDRESS, ADDRESS);
        private static final BlstFunction IS_ONE = BlstFunction.predicate("blst_fp12_is_one");

        @Override
        public long gas(Bytes input) {
            return BASE_GAS + PAIR_GAS * (input.size() / PAIR_BYTES);
        }

        @Override
        public Optional<Bytes> run(Bytes input) {
            if (input.isEmpty() || input.size() % PAIR_BYTES != 0) {
                return Optional.empty();
            }
            try (Arena arena = Arena.ofConfined()) {
                List<MemorySegment> factors = new ArrayList<>();
                for (int at = 0; at < input.size(); at += PAIR_BYTES) {
                    MemorySegment p = Bls12Group.G1.readSubgroupPoint(arena, input, at);
                    MemorySegment q = Bls12Group.G2.readSubgroupPoint(arena, input, at + Bls12Group.G1.pointBytes());
                    if (p == null || q == null) {
                        return Optional.empty();
                    }
                    if (!Bls12Group.G1.isInfinity(p) && !Bls12Group.G2.isInfinity(q)) {
                        MemorySegment factor = arena.allocate(FP12_BYTES, Long.BYTES);
                        MILLER_LOOP.call(factor, q, p);
                        factors.add(factor);
                    }
                }
                return Optional.of(Bytes.wrap((isProductOne(factors) ? Word.ONE : Word.ZERO).toBytes()));
            }
        }

        private static boolean isProductOne(List<MemorySegment> factors) {
            if (factors.isEmpty()) {
                return true;
            }
            MemorySegment product = factors.getFirst();
            factors.stream().skip(1).forEach(factor -> MULTIPLY.call(product, product, factor));
            FINAL_POWER.call(product, product);
            return IS_ONE.call(product);
        }
    }
}
