// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Reason;
import net.statemesh.api.SecretData;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.database.DatabaseStatus.Phase;
import net.statemesh.api.database.InheritedBackups;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabasePlannerTest {
    private static final String USER =
            "spec: {containers: [{name: a, env: [{name: A, secret: {name: database.shop, key: DATABASE_URL}}]}]}";
    private static final String USER_POD = "spec: {containers: [{envFrom: [{secretRef: {name: database.shop}}]}]}";
    private static final String OWN_BUCKET = "backups: {bucket: {url: 'https://s3.example.net/mine/db', secret: keys}}";

    private final PlayedProject project = new PlayedProject();

    @Test
    void aNewDatabaseServesBeforeItsBucketExistsAndThenNeedsNoWrites() {
        DatabaseStatus status = project.apply("shop", "{}");

        String archive = status.backups().archive();
        assertThat(status.phase()).isEqualTo(Phase.READY);
        assertThat(status.backups().url()).isEqualTo("https://s3.zone/" + archive + "/" + archive);
        assertThat(project.entry("database.shop", "DATABASE_URL"))
                .isEqualTo("postgresql://app_a:random1002@db-shop:5432/app?sslmode=disable");
        assertThat(declarations().getFirst())
                .returns(null, Declaration::backups)
                .returns(false, Declaration::initialized);
        assertThat(shop().initialized()).isTrue();
        assertThat(shop().backups().repository())
                .isEqualTo(new Declaration.Repository(
                        "https://statemesh-objects:9000",
                        "us-east-1",
                        archive,
                        archive,
                        "default",
                        "secret",
                        "CA\n",
                        project.entry(archive, "passphrase")));
        assertThat(project.dependents().ofBucket(archive)).hasToString("[database/shop]");

        project.done.clear();
        assertThat(project.settle("shop")).isEqualTo(status);
        assertThat(project.done).isEmpty();
    }

    @Test
    void redisNamesItsArchiveAndSaysIfTheZoneCannotProvideTheBucket() {
        DatabaseStatus.Backups backups = project.apply("shop", "engine: redis").backups();
        assertThat(backups.url()).isNull();
        project.add(Bucket.class, backups.archive(), "status: {reason: ImagePullFailed, message: No image.}");

        DatabaseStatus status = project.settle("shop");

        assertThat(status.phase()).isEqualTo(DatabaseStatus.Phase.READY);
        assertThat(status.message()).isEqualTo("The database has no backups. No image.");
        assertThat(project.entry("database.shop", "REDIS_URL")).isEqualTo("redis://app_a:random1002@db-shop:6379");
        assertThat(project.archives()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "engine: redis | spec.engine",
                "memory: 1Mi | spec.memory",
                "restore: {} | spec.restore.database",
                "restore: {database: a, time: noon} | spec.restore.time",
                "backups: {bucket: {url: \"http://a/b\", secret: c}} | spec.backups.bucket.url"
            })
    void anInvalidChangeLeavesTheServerAlone(String spec, String field) {
        project.apply("shop", "{}");
        project.done.clear();

        assertThat(project.apply("shop", spec).message()).startsWith(field + " is ");
        assertThat(project.done).isEmpty();
    }

    @Test
    void aVolumeWithoutDiskSpaceFailsTheDatabaseWithTheReason() {
        project.isScheduled = false;
        assertThat(project.apply("shop", "{}").phase()).isEqualTo(DatabaseStatus.Phase.PENDING);
        claim().getMetadata().getAnnotations().put(VolumeNames.WAITS_FOR, VolumeStatus.NEEDS_SPACE + "two nodes");

        DatabaseStatus status = project.settle("shop");

        assertThat(status.phase()).isEqualTo(DatabaseStatus.Phase.FAILED);
        assertThat(status.message())
                .isEqualTo("The volume db-shop cannot be created: it needs free space on two nodes.");
    }

    @Test
    void theArchiveRecordsTheSettingsForARestore() {
        String archive = project.apply("shop", "{}").backups().archive();
        project.apply("shop", "backups: {retentionDays: 30}");
        project.delete("shop");

        assertThat(project.get(Secret.class, archive)
                        .getMetadata()
                        .getAnnotations()
                        .get(InheritedBackups.ANNOTATION))
                .contains("\"retentionDays\":30");
    }

    @Test
    void theVolumeGrowsAndNeverShrinks() {
        project.apply("shop", "{}");
        project.apply("shop", "size: 5Gi");
        project.apply("shop", "size: 3Gi");

        assertThat(claim().getSpec().getResources().getRequests()).containsEntry("storage", new Quantity("5Gi"));
    }

    @Test
    void aLostVolumeIsNotReplaced() {
        project.apply("shop", "{}");
        project.remove(PersistentVolumeClaim.class, "db-shop");

        assertThat(project.settle("shop").reason()).isEqualTo(Reason.DATABASE_VOLUME_MISSING);
        assertThat(claim()).isNull();

        addClaim();
        assertThat(project.settle("shop").phase()).isEqualTo(Phase.READY);
    }

    @Test
    void objectsThatMerelyHaveItsNamesAreNeitherUsedNorDeleted() {
        addClaim();
        assertThat(project.apply("shop", "{}").message()).startsWith("The volume db-shop already exists.");
        project.add(Application.class, "db-shop", USER);
        assertThat(project.settle("shop").message()).contains("its own Application");
        project.delete("shop");

        assertThat(project.done).containsExactly(new DatabaseStep.Finish());
    }

    @Test
    void anAdoptedVolumeMustHoldADatabase() {
        assertThat(project.apply("shop", "adoptVolume: true").reason()).isEqualTo(Reason.DATABASE_VOLUME_MISSING);
        addClaim();

        assertThat(project.settle("shop").phase()).isEqualTo(Phase.READY);
        assertThat(declarations()).allMatch(Declaration::initialized);
    }

    @Test
    void anyOneSecretIsRebuiltFromTheOthers() {
        String archive = project.apply("shop", "{}").backups().archive();
        project.done.clear();

        for (String secret : List.of("database.shop", archive, "database.shop.server")) {
            project.remove(Secret.class, secret);
            assertThat(project.settle("shop").reason()).isNull();
            assertThat(project.secret(secret)).isPresent();
        }
        assertThat(declarations()).isEmpty();
    }

    @Test
    void aLostPassphraseIsNotReplaced() {
        String archive = project.apply("shop", "{}").backups().archive();
        project.done.clear();
        project.remove(Secret.class, archive);
        project.remove(Secret.class, "database.shop.server");

        assertThat(project.settle("shop").reason()).isEqualTo(Reason.SECRET_MISSING);
        assertThat(project.done).isEmpty();
    }

    @Test
    void theFirstFormatOfTheServerSecretIsRead() {
        project.add(Database.class, "shop", "spec: {}");
        Secret stored = project.add(Secret.class, "database.shop.server", "");
        stored.getMetadata().setLabels(Map.of(DatabaseNames.LABEL, "shop"));
        stored.setData(SecretData.encode(Map.of("state.json", """
                {"uid": "uid-0", "token": "12345678", "logins": {"stage": "SETTLED", "nonce": "",
                 "current": {"name": "app_b", "password": "abcdefgh"}, "publishedSecond": 0}}
                """)));
        project.settle("shop");

        assertThat(shop().logins()).containsExactly(new Declaration.Login("app_b", "abcdefgh"));
    }

    @Test
    void missingKeysDoNotTurnArchivingOff() {
        project.addKeys("keys", "mine");
        String archive = project.apply("shop", OWN_BUCKET).backups().archive();
        project.remove(Secret.class, "keys");

        assertThat(project.settle("shop"))
                .returns(Phase.READY, DatabaseStatus::phase)
                .returns(Reason.SECRET_MISSING, DatabaseStatus::reason);
        assertThat(shop().backups().repository().location()).isEqualTo("https://s3.example.net/mine/db/" + archive);
        assertThat(project.bucket(archive)).isEmpty();
    }

    @Test
    void aRotationPublishesOnlyAValidPasswordAndRevokesOnlyAnUnusedOne() {
        project.apply("shop", "{}");
        project.add(Application.class, "web", USER);
        project.add(Pod.class, "old", USER_POD);
        project.applies = false;
        assertThat(project.apply("shop", "passwordNonce: a").observedGeneration())
                .isOne();
        assertThat(project.entry("database.shop", "USER")).isEqualTo("app_a");

        project.applies = true;
        assertThat(project.settle("shop").message()).endsWith("these are replaced: pod/old.");
        assertThat(project.entry("database.shop", "USER")).isEqualTo("app_b");
        assertThat(shop().logins()).hasToString("[app_a, app_b]");
        assertThat(project.done)
                .filteredOn(DatabaseStep.Restart.class::isInstance)
                .hasSize(1);

        project.add(Pod.class, "new", USER_POD);
        project.remove(Pod.class, "old");
        assertThat(project.apply("shop", "{passwordNonce: a, keepOldPasswordSeconds: 600}")
                        .passwordNonce())
                .isEmpty();
        project.now = project.now.plusSeconds(600);
        assertThat(project.settle("shop").passwordNonce()).isEqualTo("a");
        assertThat(shop().logins()).hasToString("[app_b]");
    }

    @Test
    void onlyAnUpgradeChangesTheImageAndOneThatCannotOpenTheDataIsUndone() {
        project.apply("shop", "{}");
        project.image = "postgres:2";
        assertThat(project.settle("shop").upgradeAvailable()).isTrue();
        assertThat(image()).isEqualTo("postgres:1");

        assertThat(project.apply("shop", "upgradeNonce: a").upgradeAvailable()).isFalse();
        assertThat(image()).isEqualTo("postgres:2");

        project.server = new Status.Server(Status.Phase.STARTING, "", List.of(17), List.of(), null, null);
        project.settle("shop");
        project.server = Status.Server.of(Status.Phase.READY, "15.8");
        assertThat(project.settle("shop").reason()).isEqualTo(Reason.UPGRADE_FAILED);
        assertThat(image()).isEqualTo("postgres:1");
    }

    @Test
    void aRestoreReadsItsSourceUpToTheRequestAndWritesElsewhere() {
        String archive = project.apply("shop", "{}").backups().archive();
        long requested = project.now.toEpochMilli();
        project.done.clear();
        project.apply("copy", "restore: {database: shop}");

        Declaration.Restore restore = declarations().getFirst().restore();
        assertThat(restore.timeMillis()).isEqualTo(requested + 1000);
        assertThat(restore.repository().accessKey()).isEqualTo("restore");
        assertThat(restore.repository().bucket()).isEqualTo(archive);
        assertThat(declarations().getLast().restore()).isNull();
        assertThat(declarations().getLast().backups().repository().bucket()).startsWith("db-copy-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", OWN_BUCKET})
    void aDeletedDatabaseIsRestoredUnderItsOwnName(String spec) {
        project.addKeys("keys", "mine");
        project.apply("shop", spec);
        Declaration.Repository source = shop().backups().repository();
        project.delete("shop");
        assertThat(claim()).isNull();
        project.done.clear();

        project.apply("shop", "restore: {database: shop}");

        assertThat(declarations().getFirst().restore().timeMillis()).isNull();
        assertThat(declarations().getFirst().restore().repository())
                .returns(source.location(), Declaration.Repository::location)
                .returns(source.passphrase(), Declaration.Repository::passphrase);
        assertThat(shop().backups().repository().location()).isNotEqualTo(source.location());
    }

    @Test
    void aRestoreWithoutBackupsCreatesNothing() {
        assertThat(project.apply("copy", "restore: {database: shop}").reason()).isEqualTo(Reason.RESTORE_FAILED);
        assertThat(project.done).isEmpty();
    }

    @Test
    void aDeletionWaitsForItsUsers() {
        String archive = project.apply("shop", "deleteBackups: true").backups().archive();
        project.add(Application.class, "web", USER);
        project.add(Database.class, "copy", "spec: {restore: {database: shop}}");

        DatabaseStatus held = project.delete("shop");
        assertThat(held.message()).endsWith("application/web, database/copy.");
        assertThat(held.condition(DatabaseStatus.READY).orElseThrow().holds()).isTrue();

        project.remove(Application.class, "web");
        project.remove(Database.class, "copy");
        project.settle("shop");
        assertThat(project.databases()).isEmpty();
        assertThat(project.archives()).isEmpty();
        assertThat(project.bucket(archive)).isEmpty();
    }

    @Test
    void aForgedReportIsLimited() {
        project.server = new Status.Server(
                Status.Phase.READY,
                "v".repeat(999),
                List.of(),
                List.of(new Status.Warning(Status.Problem.ARCHIVE_FAILING, "a\033[2J")),
                new Status.Archive(
                        List.of(), Collections.nCopies(999, new Status.Range(-1, Long.MAX_VALUE)), null, null, null),
                null);

        DatabaseStatus status = project.apply("shop", "{}");

        assertThat(status.phase()).isEqualTo(Phase.READY);
        assertThat(status.version()).hasSize(63);
        assertThat(status.condition(DatabaseStatus.ARCHIVING).orElseThrow().message())
                .isEqualTo("a [2J");
        assertThat(status.backups().windows())
                .hasSize(Status.MAX_RANGES)
                .containsOnly(new DatabaseStatus.Window("1970-01-01T00:00:00Z", "9999-12-31T23:59:59.999Z"));
        assertThat(AgentReports.isComplete(new Status("", "", "", 0, 0, null))).isFalse();
    }

    private Declaration shop() {
        return project.declared.get("shop");
    }

    private List<Declaration> declarations() {
        return project.done.stream()
                .filter(DatabaseStep.Declare.class::isInstance)
                .map(step -> ((DatabaseStep.Declare) step).declaration())
                .toList();
    }

    private String image() {
        return project.get(Application.class, "db-shop")
                .getSpec()
                .containers()
                .getFirst()
                .image();
    }

    private PersistentVolumeClaim claim() {
        return project.get(PersistentVolumeClaim.class, "db-shop");
    }

    private void addClaim() {
        project.add(PersistentVolumeClaim.class, "db-shop", "spec: {resources: {requests: {storage: 2Gi}}}");
    }
}
