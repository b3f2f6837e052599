// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

import static org.assertj.core.api.Assertions.assertThat;

import net.statemesh.block.copy.Answer.Plain;
import org.junit.jupiter.api.Test;

class FenceTest {
    private static final long LEASE = Copy.PROMISE_MILLIS;

    /** A time at which no lease of an earlier process can still be running. */
    private static final long NOW = 10 * LEASE;

    private static final Call OLD = call(1, 1);
    private static final Call NEW = call(2, 1);

    private final Fence fence = new Fence(0);

    private static Call call(long epoch, long session) {
        return new Call(0, epoch, session, new Request.Probe());
    }

    private void leaseToOld() {
        assertThat(fence.open(OLD, "node-1", NOW)).isEqualTo(Plain.DONE);
        assertThat(fence.promise(OLD, 42, NOW)).isEqualTo(new Answer.Promised(42));
    }

    @Test
    void restartedReplicaWaitsOutTheLeaseThatItMayHaveGranted() {
        assertThat(fence.open(OLD, "node-1", LEASE - 1)).isEqualTo(Plain.WAIT);
        assertThat(fence.serves(OLD)).isFalse();
        assertThat(fence.promise(OLD, 0, LEASE - 1)).isEqualTo(Plain.WAIT);

        assertThat(fence.open(OLD, "node-1", LEASE)).isEqualTo(Plain.DONE);
    }

    @Test
    void newPrimaryStopsTheOldOneAtOnceButIsServedOnlyAfterItsLease() {
        leaseToOld();

        assertThat(fence.open(NEW, "node-2", NOW + LEASE - 1)).isEqualTo(Plain.WAIT);
        assertThat(fence.serves(OLD)).isFalse();
        assertThat(fence.serves(NEW)).isFalse();
        assertThat(fence.hasSealed(OLD)).isTrue();
        assertThat(fence.promise(OLD, 0, NOW + LEASE - 1)).isEqualTo(Plain.FENCED);

        assertThat(fence.open(NEW, "node-2", NOW + LEASE)).isEqualTo(Plain.DONE);
        assertThat(fence.serves(NEW)).isTrue();
    }

    @Test
    void everyPingExtendsTheLease() {
        leaseToOld();
        fence.promise(OLD, 0, NOW + 500);

        assertThat(fence.open(NEW, "node-2", NOW + LEASE)).isEqualTo(Plain.WAIT);
        assertThat(fence.open(NEW, "node-2", NOW + 500 + LEASE)).isEqualTo(Plain.DONE);
    }

    @Test
    void onlyTheHolderCanReleaseALease() {
        leaseToOld();

        fence.release(NEW, NOW);
        assertThat(fence.open(NEW, "node-2", NOW)).isEqualTo(Plain.WAIT);

        fence.release(OLD, NOW);
        assertThat(fence.open(NEW, "node-2", NOW)).isEqualTo(Plain.DONE);
    }

    @Test
    void reconnectedPrimaryIsServedAtOnceAndItsOldConnectionIsNot() {
        leaseToOld();
        Call reconnected = call(1, 2);

        assertThat(fence.open(reconnected, "node-1", NOW)).isEqualTo(Plain.DONE);
        assertThat(fence.open(OLD, "node-1", NOW)).isEqualTo(Plain.WAIT);

        assertThat(fence.serves(reconnected)).isTrue();
        assertThat(fence.serves(OLD)).isFalse();
    }

    @Test
    void holderIsNamedUntilItsLeaseExpires() {
        leaseToOld();
        fence.open(NEW, "node-2", NOW);

        assertThat(fence.holder(NOW + LEASE - 1)).isEqualTo(new Answer.Holder("node-1"));
        assertThat(fence.holder(NOW + LEASE)).isEqualTo(new Answer.Holder(""));
    }

    @Test
    void diskFailureEndsTheSessionButNotTheLease() {
        leaseToOld();

        fence.endSession();

        assertThat(fence.serves(OLD)).isFalse();
        assertThat(fence.promise(OLD, 0, NOW)).isEqualTo(Plain.WAIT);
        assertThat(fence.open(NEW, "node-2", NOW)).isEqualTo(Plain.WAIT);
    }
}
