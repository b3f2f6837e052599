// SPDX-License-Identifier: Apache-2.0
/**
 * Wesolowski's verifiable delay function over class groups, which Time Towers use to prove elapsed time. Start with
 * {@code Evaluation} for proving and {@code Verifier} for verification; {@code docs/internals/vdf.md} specifies the
 * proof format.
 *
 * <p>Group elements are the reduced forms (a, b, c) of a negative discriminant D, where |D| is a prime that is 7 mod 8.
 * The group therefore has odd order, and no known element of order 2. Squaring is NUDUPL and composition is NUCOMP
 * (Cohen, "A Course in Computational Algebraic Number Theory", 5.4.8 and 5.4.9). The proof follows Wesolowski (2019),
 * algorithm 5. The primality test uses no random bases, because provers and verifiers must agree on every machine.
 *
 * <p>{@code Discriminant.fromSeed} finds the same primes as the original Time Tower implementation. It expands the seed
 * with SHA-256 and a counter to a number of the requested length, and rounds that down to a multiple of M = 8 * 3 * 5 *
 * 7 * 11 * 13. It adds a residue that is 7 mod 8 and coprime to M, and then adds M until the number is a probable
 * prime.
 *
 * <p>Euclid's algorithm takes most of a squaring, so it makes several steps per division. The leading words yield a
 * quotient and eleven fractional bits, which locate the next ratio between two neighbors of a Farey sequence, and a
 * table holds the matrix of those neighbors. The quotients can differ from Euclid's, but every step is unimodular and
 * reduced forms are unique, so the results are identical.
 *
 * <p>The native backend needs BMI2, LZCNT, libgmp and a temporary folder that allows execution. Without them, the next
 * backend runs without a warning. {@code Verifier} never calls the C code (ADR 56).
 *
 * <p>The challenge has 264 bits, because a prover chooses y before it sees the challenge, and could precompute powers
 * for 128-bit primes. It depends on the whole statement and the key, so a copied proof is useless for another key. y
 * itself is not bound to the key unless x or the seed derives from it. The prover names the challenge's index, because
 * an attacker could otherwise grind y to make a verifier test 4,096 candidates. A forged checkpoint can only produce a
 * proof that does not verify. A quantum computer could compute the group's order, and there is no defense against that.
 */
@NullMarked
package net.statemesh.vdf;

import org.jspecify.annotations.NullMarked;
