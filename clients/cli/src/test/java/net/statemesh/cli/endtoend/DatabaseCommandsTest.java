// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.run.Run;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.application.Databases;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the {@code databases} commands and {@code deploy --database} store and refuse. No server runs in this zone. */
class DatabaseCommandsTest extends EndToEndFixture {
    private static final Map<String, String> KEYS =
            Map.of("AWS_ACCESS_KEY_ID", "the-id", "AWS_SECRET_ACCESS_KEY", "the-secret");
    private static final String SECRETS = ApiPaths.secrets("default");

    private ApiClient api;

    @BeforeEach
    void connect() {
        ZoneContext.useZone(home, zone.folder());
        api = new ApiClient(Kubeconfig.read(zone.folder().resolve("kubeconfig")));
    }

    @AfterEach
    void closeClient() {
        api.close();
    }

    @Test
    void eachChangeKeepsTheOtherSettings() {
        ok("databases create shop --size 3Gi --public --retention-days 30 --no-wait");
        ok("databases resize shop --memory 1Gi --no-wait");
        ok("databases update shop --no-public --verify-every 2h --no-wait");
        ok("databases rotate shop --keep-old 1h --no-wait");
        ok("databases upgrade shop --major-version 17 --no-wait");

        DatabaseSpec spec = spec("shop");
        assertThat(spec.size()).hasToString("3Gi");
        assertThat(spec.memory()).hasToString("1Gi");
        assertThat(spec.backups()).isEqualTo(new DatabaseSpec.Backups(true, null, 30, 24, 120));
        assertThat(spec.keepOldPasswordSeconds()).isEqualTo(3600);
        assertThat(spec.majorVersion()).isEqualTo(17);
        assertThat(List.of(spec.passwordNonce(), spec.upgradeNonce())).doesNotContain("");
        assertThat(ok("databases list")).containsPattern("shop +postgres .* 3Gi +private");
        assertThat(refusal("databases connect shop --public-url")).contains("update shop --public");
        assertThat(refusal("databases create shop")).contains("SM-DATABASE-003");
        assertThat(refusal("databases info shpo")).contains("SM-DATABASE-002", "shop");
    }

    @Test
    void invalidRequestsStoreNothing() {
        assertThat(refusal("databases create Bad")).contains("NAME is 'Bad'");
        assertThat(refusal("databases create bad --size 10Mi")).contains("'10Mi'", "1Gi");
        assertThat(refusal("databases create bad --cpu much")).contains("--cpu is 'much'");
        assertThat(refusal("databases create bad --backup-every 90m")).contains("whole hours");
        assertThat(refusal("databases create bad --engine redis --backup-every 6h"))
                .contains("only to a PostgreSQL");
        assertThat(refusal("databases create bad --backup-to http://s3.example/b"))
                .contains("https://");
        assertThat(refusal("databases create bad --backup-to https://s3.example/b --retention-days 0"))
                .contains("retentionDays");
        assertThat(refusal("databases restore bad --from https://s3.example/b/f"))
                .contains("STATEMESH_BACKUP_PASSPHRASE");
        assertThat(refusal("databases restore bad --from nowhere")).contains("no database 'nowhere'");

        assertThat(ok("databases list -o name")).doesNotContain("bad");
        assertThat(secrets("database.bad")).isEmpty();
    }

    @Test
    void bucketCredentialsAreInOneSecretAndNotInTheDatabase() {
        ok("databases create own --backup-to https://s3.example/first --no-wait");
        assertThat(ok("databases update own --backup-to https://s3.example/second --no-wait -o json"))
                .contains("/second")
                .doesNotContain("the-secret");

        assertThat(spec("own").backupNonce()).isNotEmpty();
        String secret = Objects.requireNonNull(spec("own").backups().bucket()).secret();
        assertThat(secrets("database.own.bucket-")).containsExactly(secret);
        assertThat(api.get(SECRETS + "/" + secret)
                        .at("/data/AWS_SECRET_ACCESS_KEY")
                        .asText())
                .asBase64Decoded()
                .asString()
                .isEqualTo("the-secret");
    }

    @Test
    void failedBackupRevertsTheSettingsAndDeletesTheSecret() {
        ok("databases create kept --no-wait");
        DatabaseSpec.Backups before = spec("kept").backups();

        Run run = run(
                KEYS, home, "databases update kept --backup-to https://s3.example/b --backup-every 6h".split(" ", -1));

        assertThat(run.err()).contains("keeps its previous backup settings");
        assertThat(spec("kept").backups()).isEqualTo(before);
        assertThat(secrets("database.kept.bucket-")).isEmpty();
    }

    @Test
    void deployBindsDatabases() {
        ok("databases create main --no-wait");
        ok("databases create reports --no-wait");
        ok("databases create cache --engine redis --no-wait");
        assertThat(refusal("deploy web --image web:1 --database main --database reports"))
                .contains("Two databases");
        assertThat(refusal("deploy web --image web:1 --database postgres://a:hidden@db.example"))
                .doesNotContain("hidden");

        ok("deploy web --image web:1 --replicas 0 -e MODE=live --database main --database cache --no-wait");
        ok("deploy web --database reports:REPORTS_URL --no-wait");
        assertThat(variables("web"))
                .containsOnly(
                        entry("MODE", ""),
                        entry("DATABASE_URL", "database.main DATABASE_URL"),
                        entry("REDIS_URL", "database.cache REDIS_URL"),
                        entry("REPORTS_URL", "database.reports DATABASE_URL"));
        assertThat(ok("databases info main")).containsPattern("Used by +application/web");
        assertThat(refusal("databases backups cache --now")).contains("'cache' has no backups");

        ok("deploy web --database= --no-wait");
        assertThat(variables("web")).containsOnlyKeys("MODE");
        ok("databases delete main --yes --no-wait");
    }

    @Test
    void archivesOfDeletedDatabasesAreToldApart() {
        for (String archive : List.of("db-old-00000001", "db-old-00000002")) {
            ObjectNode secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
            secret.putObject("metadata")
                    .put("name", archive)
                    .putObject("labels")
                    .put(DatabaseNames.LABEL, "old")
                    .put(DatabaseNames.ARCHIVE_LABEL, archive);
            secret.putObject("data")
                    .put(DatabaseSecret.PASSPHRASE, ("for " + archive).getBytes(StandardCharsets.UTF_8));
            api.create(SECRETS, secret);
        }
        assertThat(ok("databases backups")).containsPattern("db-old-00000001 +old \\(deleted\\)");
        assertThat(refusal("databases delete old --backups --yes")).contains("db-old-00000001", "db-old-00000002");

        ok("databases delete db-old-00000001 --backups --yes");
        assertThat(ok("databases backups old --show-passphrase").strip()).isEqualTo("for db-old-00000002");

        ok("databases restore young --from old --time 2020-01-01T01:00:00+01:00 --no-wait");
        assertThat(spec("young").restore()).isEqualTo(new DatabaseSpec.Restore("old", null, "2020-01-01T00:00:00Z"));
        assertThat(refusal("databases delete old --backups --yes")).contains("is being restored");
    }

    private DatabaseSpec spec(String name) {
        return Json.standard()
                .convertValue(new Databases(api, "default").find(name).path("spec"), DatabaseSpec.class);
    }

    private Stream<String> secrets(String prefix) {
        return api.list(SECRETS).stream()
                .map(secret -> secret.at("/metadata/name").asText())
                .filter(name -> name.startsWith(prefix));
    }

    /** Returns the Secret and the key of each variable. */
    private Map<String, String> variables(String application) {
        return Statuses.spec(api.get(ApiPaths.application("default", application)))
                .containers()
                .getFirst()
                .env()
                .stream()
                .collect(Collectors.toMap(
                        EnvVariable::name,
                        variable -> variable.secret() == null
                                ? ""
                                : variable.secret().name() + " "
                                        + variable.secret().key()));
    }

    private String ok(String line) {
        Run run = run(KEYS, home, line.split(" ", -1));
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }

    private String refusal(String line) {
        Run run = run(KEYS, home, line.split(" ", -1));
        assertThat(run.code()).as(run.err()).isEqualTo(1);
        return run.err();
    }
}
