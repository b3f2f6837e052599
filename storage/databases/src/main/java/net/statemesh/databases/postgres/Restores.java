// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import net.statemesh.databases.declaration.AgentContract;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.postgres.plan.RestorePlan;
import net.statemesh.databases.postgres.plan.Settings;
import net.statemesh.databases.postgres.plan.Space;
import net.statemesh.machine.FileTree;

/** Restores backups into folders of the volume. It only reads from the bucket. */
record Restores(Volume volume, Path versions, Path run) {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS'+00'").withZone(ZoneOffset.UTC);

    /** A failure that an immediate second attempt would repeat. */
    static final class Refusal extends IOException {
        Refusal(String message) {
            super(message);
        }
    }

    record Result(Programs programs, long timeMillis) {}

    /** Leaves a cleanly stopped database in the volume's draft. */
    Result restore(Declaration.Restore source) throws IOException, InterruptedException {
        return restore(
                source,
                volume.draft(),
                bytes -> bytes + Space.RESERVE_BYTES - volume.space().freeBytes());
    }

    /** Restores the newest backup up to a time, checks every page, and removes the copy. */
    void verify(Declaration.Repository repository, long timeMillis) throws IOException, InterruptedException {
        Path copy = volume.testCopy();
        try {
            Result result = restore(
                    new Declaration.Restore(repository, timeMillis),
                    copy,
                    bytes -> volume.space().missingForCopy(bytes));
            Programs.run(result.programs().command("pg_checksums", "--check", "--pgdata=" + copy), Programs.LONG);
        } finally {
            FileTree.remove(copy);
        }
    }

    private interface Shortage {
        long bytesFor(long databaseBytes) throws IOException;
    }

    private Result restore(Declaration.Restore source, Path folder, Shortage shortage)
            throws IOException, InterruptedException {
        FileTree.remove(folder);
        PgBackRest pgBackRest = new PgBackRest(source.repository(), folder, run, AgentContract.POSTGRES_PORT);
        RestorePlan.Replay plan = plan(source, pgBackRest);
        Programs programs = Programs.of(versions, plan.backup().majorVersion());
        long missing = shortage.bytesFor(plan.backup().summary().databaseBytes());
        if (missing > 0) {
            throw new Refusal("The volume needs " + Math.ceilDiv(missing, 1 << 20)
                    + " MiB more for the restored data. Increase the database's size.");
        }
        Files.createDirectory(folder);
        pgBackRest.download(plan.backup());
        try (ArchiveObjects bucket = new ArchiveObjects(source.repository())) {
            new WalTail(bucket, source.repository().passphrase()).download(plan.span(), folder);
        }
        return new Result(programs, replay(programs, folder, pgBackRest, plan));
    }

    private static RestorePlan.Replay plan(Declaration.Restore source, PgBackRest pgBackRest)
            throws IOException, InterruptedException {
        try (ArchiveObjects bucket = new ArchiveObjects(source.repository())) {
            while (true) {
                switch (RestorePlan.of(
                        bucket.readCoverage(), pgBackRest.list(), source.timeMillis(), System.currentTimeMillis())) {
                    case RestorePlan.Replay replay -> {
                        return replay;
                    }
                    case RestorePlan.Refuse refuse -> throw new Refusal(refuse.message());
                    case RestorePlan.Wait _ -> Thread.sleep(POLL);
                }
            }
        }
    }

    private long replay(Programs programs, Path folder, PgBackRest pgBackRest, RestorePlan.Replay plan)
            throws IOException, InterruptedException {
        Instant target = Instant.ofEpochMilli(plan.targetMillis());
        Map<String, String> settings = Settings.maintenance();
        settings.put("restore_command", pgBackRest.restoreCommand());
        settings.put("recovery_target_timeline", "current");
        if (!plan.toEnd()) {
            settings.put("recovery_target_time", TIME.format(target));
            settings.put("recovery_target_action", "promote");
        }
        Files.writeString(folder.resolve("recovery.signal"), "");
        try (Server server = new Server(programs, folder, run, null, settings)) {
            server.awaitReady();
            long lastCommit = Long.parseLong(server.sql(
                    "SELECT coalesce(floor(extract(epoch FROM pg_last_xact_replay_timestamp()) * 1000), 0)"));
            if (plan.toEnd() && lastCommit < plan.targetMillis()) {
                throw new Refusal("The backups should reach " + target
                        + ", but files are missing from the bucket. Choose an earlier time.");
            }
            server.stop(Programs.LONG, Programs.LONG);
            return Math.max(plan.stateMillis(), lastCommit);
        }
    }
}
