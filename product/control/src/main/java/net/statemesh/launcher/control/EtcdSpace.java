// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.logging.Logger;
import net.statemesh.cluster.etcd.EtcdClient;
import net.statemesh.cluster.etcd.EtcdMember;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.launcher.supervisor.Listening;

/** Defragments a machine's etcd member, and clears the space alarm. A full etcd cannot store a lock, so machines take turns by the clock. */
public record EtcdSpace(ControlMachine machine, long quotaBytes) {
    private static final long TURN_MILLIS = 60_000;
    private static final Logger LOG = Logger.getLogger(EtcdSpace.class.getName());

    /** Returns the time until {@link #maintain} should be called. */
    public Duration untilTurn(Instant now) {
        long round = ControlMember.MAX_MACHINES * TURN_MILLIS;
        return Duration.ofMillis(round - Math.floorMod(now.toEpochMilli() - machine.number() * TURN_MILLIS, round));
    }

    /** Discards earlier revisions once etcd is half full. They count against no quota, and the API server keeps them for minutes. */
    public void limitHistory() throws IOException {
        EtcdClient etcd = machine.etcd().localClient();
        long fileBytes =
                machine.etcd().data().resolve("member/snap/db").toFile().length();
        if (fileBytes > quotaBytes / 2 && etcd.status().usedBytes() > quotaBytes / 2) {
            etcd.compact();
            LOG.info("event=etcd-history-discarded");
        }
    }

    public void maintain() throws IOException {
        EtcdClient etcd = machine.etcd().localClient();
        boolean isFull = etcd.alarms().equals(Set.of(EtcdClient.SPACE_ALARM));
        if (isFull) {
            etcd.compact(); // The API server's own compaction begins with a write.
        }
        EtcdClient.Status status = etcd.status();
        long unusedBytes = status.sizeBytes() - status.usedBytes();
        // A full etcd reports freed pages only after later writes, so its figure is not used.
        if (isFull ? !hasRoom(status) : unusedBytes > Math.max(status.usedBytes(), quotaBytes / 32)) {
            defragment(etcd, status, isFull);
        }
        if (isFull) {
            clearAlarm(etcd);
        }
    }

    private void defragment(EtcdClient etcd, EtcdClient.Status status, boolean isFull) throws IOException {
        long neededBytes = status.usedBytes() + quotaBytes / 16;
        if (machine.etcd().data().toFile().getUsableSpace() < neededBytes) {
            LOG.warning("event=etcd-defragmentation-postponed needed_disk_bytes=" + neededBytes);
            return;
        }
        // A member that is still being defragmented accepts connections, but serves no read.
        for (EtcdMember member : isFull ? runningVoters(etcd) : etcd.members()) {
            if (!machine.etcd().client(member.address()).isHealthy()) {
                LOG.warning("event=etcd-defragmentation-postponed unavailable_member=" + member.address());
                return;
            }
        }
        try (Closeable _ = ControlLock.take(machine.folder())) {
            etcd.defragment();
        }
        LOG.info("event=etcd-defragmented before_bytes=" + status.sizeBytes() + " after_bytes="
                + etcd.status().sizeBytes());
    }

    private void clearAlarm(EtcdClient etcd) throws IOException {
        for (EtcdMember member : runningVoters(etcd)) {
            if (!hasRoom(machine.etcd().client(member.address()).status())) {
                LOG.warning("event=etcd-full member=" + member.address());
                return;
            }
        }
        // Disarming would also clear an alarm about corruption.
        if (etcd.alarms().equals(Set.of(EtcdClient.SPACE_ALARM))) {
            etcd.disarm();
            LOG.info("event=etcd-alarm-cleared");
        }
    }

    private boolean hasRoom(EtcdClient.Status status) {
        return status.sizeBytes() < quotaBytes / 100 * 95;
    }

    private static List<EtcdMember> runningVoters(EtcdClient etcd) throws IOException {
        return etcd.members().stream()
                .filter(member -> !member.learner() && Listening.at(member.address() + ":" + EtcdServer.CLIENT_PORT))
                .toList();
    }
}
