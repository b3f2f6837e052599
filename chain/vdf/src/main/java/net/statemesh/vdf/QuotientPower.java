// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import java.math.BigInteger;

/**
 * Computes the proof π = x^floor(2^T / B) incrementally from stored powers. Not thread-safe.
 *
 * <p>With k-bit digits e_i and stored powers C_i = x^(2^(i k l)), π is the product over the lanes j &lt; l of (Π_i
 * C_i^e_(i l + j))^(2^(k j)). Within a lane, the powers with exponent v are multiplied into bucket v. Π bucket_v^v is
 * then the product of the running products from the highest bucket down. The powers are sorted by bucket, so only one
 * bucket exists at a time.
 *
 * <p>Inverses are free, so signed digits halve the buckets. Stored squares save another third, because C_i^v =
 * (C_i²)^(v / 2) for v = 2, 6, 8, 10, ….
 *
 * <p>Source: Wesolowski, "Efficient verifiable delay functions" (2019), algorithm 5; Pippenger's buckets.
 */
final class QuotientPower {
    private final ClassGroup group;
    private final ProofPlan plan;
    private final PowerStore powers;
    private final QuotientDigits digits;
    private final long operations;
    /**
     * The lane's power indexes, complemented for negative digits. Bucket v spans bucketStarts[v] to bucketStarts[v +
     * 1].
     */
    private int[] order = new int[0];

    private final int[] bucketStarts;
    private final MutableForm power;
    private final MutableForm product;
    private final MutableForm running;
    /** The running products that count twice, because the next lower bucket is skipped. */
    private final MutableForm twofold;

    private final MutableForm result;
    private boolean productStarted;
    private long lane;
    private int bucket;
    private int next;
    private long done;

    QuotientPower(ClassGroup group, ProofPlan plan, PowerStore powers, long squarings, BigInteger challenge) {
        this.group = group;
        this.plan = plan;
        this.powers = powers;
        digits = new QuotientDigits(plan, squarings, challenge);
        operations = plan.operations(squarings);
        bucketStarts = new int[plan.highestBucket() + 2];
        power = group.newForm();
        product = group.newForm();
        running = group.newForm();
        twofold = group.newForm();
        result = group.newForm();
        group.setIdentity(result);
        lane = plan.spacing() - 1;
        startLane();
    }

    /** Returns the estimated total of compositions and squarings. */
    long operations() {
        return operations;
    }

    long operationsDone() {
        return done;
    }

    boolean isDone() {
        return lane < 0;
    }

    void advance(long count) {
        long end = done + count;
        while (!isDone() && done < end) {
            if (bucket == 0) {
                finishLane();
            } else if (next < bucketStarts[bucket + 1]) {
                placePower();
            } else {
                finishBucket();
            }
        }
    }

    MutableForm result() {
        return result;
    }

    /** Sorts the lane's powers by bucket. */
    private void startLane() {
        int[] values = digits.lane(lane);
        java.util.Arrays.fill(bucketStarts, 0);
        for (int value : values) {
            bucketStarts[plan.bucket(value) + 1]++;
        }
        for (int v = 1; v < bucketStarts.length; v++) {
            bucketStarts[v] += bucketStarts[v - 1];
        }
        order = new int[values.length];
        int[] free = bucketStarts.clone();
        for (int i = 0; i < values.length; i++) {
            int number = plan.power(i, values[i]);
            order[free[plan.bucket(values[i])]++] = values[i] < 0 ? ~number : number;
        }
        group.setIdentity(running);
        group.setIdentity(twofold);
        startBucket(plan.highestBucket());
    }

    private void startBucket(int number) {
        bucket = number;
        next = bucketStarts[number];
        productStarted = false;
    }

    private void placePower() {
        int i = order[next++];
        boolean inverse = i < 0;
        powers.get(inverse ? ~i : i, power);
        if (!productStarted) {
            group.deriveC(power);
            product.setClass(power, inverse);
            productStarted = true;
            return;
        }
        if (inverse) {
            group.divide(product, product, power);
        } else {
            group.multiply(product, product, power);
        }
        done++;
    }

    /**
     * Adds the bucket to the running product, which enters the result once per step down, so bucket v counts v times.
     */
    private void finishBucket() {
        if (productStarted) {
            group.multiply(running, running, product);
        }
        boolean single = plan.bucket(bucket - 1) == bucket - 1;
        MutableForm target = single ? result : twofold;
        group.multiply(target, target, running);
        done += 2;
        startBucket(single ? bucket - 1 : bucket - 2);
    }

    private void finishLane() {
        group.square(twofold, 1);
        group.multiply(result, result, twofold);
        done += 2;
        lane--;
        if (lane >= 0) {
            group.square(result, plan.digitBits());
            done += plan.digitBits();
            startLane();
        }
    }
}
