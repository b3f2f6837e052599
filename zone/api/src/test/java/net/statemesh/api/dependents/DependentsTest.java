// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.dependents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.api.dependents.Dependent.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DependentsTest {
    private final Map<Kind, List<JsonNode>> objects = new EnumMap<>(Kind.class);

    @BeforeEach
    void addBucket() throws IOException {
        add(Kind.BUCKET, "shelf", """
                'status': {'bucketName': 'shelf', 'endpoint': 'https://s3.test', 'internalEndpoint': 'http://10.0.0.1:9000',
                  'keys': [{'name': 'default', 'accessKeyId': 'ONE'}, {'name': 'second', 'accessKeyId': 'TWO'}]}
                """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'env': [{'secret': {'name': '%s'}}]",
                "'env': [{'valueFrom': {'secretKeyRef': {'name': '%s'}}}]",
                "'envFrom': [{'secretRef': {'name': '%s'}}]",
                "'volumes': [{'secret': {'secretName': '%s'}}]",
                "'volumes': [{'projected': {'sources': [{'secret': {'name': '%s'}}]}}]",
                "'imagePullSecrets': ['%s']",
                "'imagePullSecrets': [{'name': '%s'}]"
            })
    void everyReferenceToASecretCounts(String reference) throws IOException {
        String spec = "'spec': {'template': {" + reference.replace("%s", "bucket.shelf.default") + "}}";
        add(Kind.DEPLOYMENT, "web", spec);
        add(Kind.POD, "done", spec + ", 'status': {'phase': 'Succeeded'}");

        assertThat(dependents().ofBucket("shelf")).hasToString("[deployment/web]");
        assertThat(dependents().ofSecret("bucket.shelf.default")).hasToString("[deployment/web]");
        assertThat(dependents().ofSecret("bucket.shelf.second")).isEmpty();
        assertThat(dependents().ofBucket("shel")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "https://s3.test/shelf/a, true, true",
        "https://S3.test:443/shelf/a, true, true",
        "http://10.0.0.1:9000/shelf/a, true, true",
        "http://statemesh-objects.shop.svc:9000/shelf/a, true, true",
        "http://statemesh-objects:9000/shelf/b, true, false",
        "http://statemesh-objects.other:9000/shelf/a, false, false",
        "https://elsewhere.test/shelf/a, false, false"
    })
    void allUrlsOfABucketAreOneBucket(String url, boolean isInBucket, boolean isSameFolder) throws IOException {
        add(Kind.FILE_SYSTEM, "media", "'spec': {'bucket': {'url': '" + url + "'}}");

        assertThat(dependents().ofBucket("shelf")).hasSize(isInBucket ? 1 : 0);
        assertThat(dependents().ofFolder("drill", "http://statemesh-objects:9000/shelf/a"))
                .hasSize(isSameFolder ? 1 : 0);
        assertThat(dependents().ofFolder("media", url)).isEmpty();
    }

    @Test
    void aFileSystemUsesOnlyTheKeyInItsSecret() throws IOException {
        add(Kind.FILE_SYSTEM, "media", "'spec': {'bucket': {'url': 'https://s3.test/shelf'}}");
        assertThat(dependents().brokenByKeyChange("shelf", "default", true)).hasToString("[filesystem/media]");

        String two = Base64.getEncoder().encodeToString("TWO\n".getBytes(StandardCharsets.UTF_8));
        add(Kind.SECRET, "files.media", "'data': {'AWS_ACCESS_KEY_ID': '" + two + "'}");
        assertThat(dependents().brokenByKeyChange("shelf", "default", true)).isEmpty();
        assertThat(dependents().brokenByKeyChange("shelf", "second", true)).hasToString("[filesystem/media]");
    }

    @Test
    void aClaimStandsForAVolumeOrAFileSystem() throws IOException {
        add(Kind.APPLICATION, "db", "'spec': {'volumes': [{'name': 'data', 'size': '1Gi'}]}");
        add(Kind.PERSISTENT_VOLUME_CLAIM, "db-data", "'spec': {'accessModes': ['ReadWriteOnce']}");
        add(Kind.PERSISTENT_VOLUME_CLAIM, "media", "'spec': {'accessModes': ['ReadWriteMany']}");
        add(Kind.CRON_JOB, "copy", "'spec': {'volumes': [{'claimName': 'db-data'}, {'claimName': 'media'}]}");

        assertThat(dependents().ofVolume("db-data")).hasToString("[application/db, cronjob/copy]");
        assertThat(dependents().ofVolume("data")).isEmpty();
        assertThat(dependents().ofFileSystem("media")).hasToString("[cronjob/copy]");
        assertThat(dependents().ofFileSystem("db-data")).isEmpty();
    }

    @Test
    void runsAndReplicasOfEarlierReleasesKeepAVolumeInUse() throws IOException {
        add(Kind.APPLICATION, "current", "'spec': {'volumes': [{'name': 'data'}]}");
        add(Kind.APPLICATION, "changed", "'spec': {}");
        add(Kind.APPLICATION, "drained", "'spec': {}");
        addPod("current-1", "'labels': {'statemesh.net/application': 'current'}");
        addPod("changed-1", "'labels': {'statemesh.net/application': 'changed'}");
        addPod("drained-1", "'labels': {'statemesh.net/application': 'drained'}, 'deletionTimestamp': 'now'");
        addPod("deleted-1", "'labels': {'statemesh.net/application': 'deleted'}");
        addPod("import", "'labels': {'statemesh.net/application': 'drained', 'statemesh.net/run': 'import'}");

        assertThat(dependents().withoutReplicas().ofVolume("data"))
                .hasToString("[application/current, application/changed, pod/import]");
    }

    @Test
    void recordNamesWhatACustomerWouldDelete() throws IOException {
        String owner = "'ownerReferences': [{'controller': true, 'apiVersion': '%s', 'kind': '%s', 'name': '%s'}]";
        add(Kind.APPLICATION, "changed", "'spec': {}");
        addPod("a", "'labels': {'statemesh.net/application': 'changed'}");
        addPod("b", "'labels': {'statemesh.net/application': 'deleted'}");
        addPod("c", "'labels': {'pod-template-hash': '5f'}, " + owner.formatted("apps/v1", "ReplicaSet", "my-web-5f"));
        addPod("d", owner.formatted("batch/v1", "Job", "import"));
        addPod("e", owner.formatted("example.test/v1", "Job", "foreign"));
        addPod("f", "'deletionTimestamp': '2026-01-01T00:00:00Z'");

        assertThat(InUse.describe(dependents(), Set.of()))
                .isEqualTo("persistentvolumeclaim/data: application/changed, deployment/my-web, job/import, pod/e\n");
    }

    @Test
    void recordIsBounded() throws IOException {
        for (int i = 0; i <= InUse.MAX_USERS; i++) {
            addPod("user-" + i, "'labels': {}");
        }
        String volumes = IntStream.range(0, 10_000)
                .mapToObj("{'name': 'volume-%d'}"::formatted)
                .collect(Collectors.joining(", "));
        add(Kind.APPLICATION, "many", "'spec': {'volumes': [" + volumes + "]}");

        assertThat(InUse.describe(dependents(), Set.of()))
                .contains(", and 1 more\n")
                .endsWith(": application/many\n")
                .hasSizeBetween(InUse.MAX_CHARS - 100, InUse.MAX_CHARS);
    }

    @Test
    void backupsOfADeletedVolumeDoNotHoldTheirBucket() throws IOException {
        String backup = "'spec': {'backup': {'url': 'https://s3.test/shelf/a'}}, ";
        add(Kind.VOLUME, "pvc-1", backup + "'status': {'claim': 'rows'}");
        add(Kind.VOLUME, "pvc-2", backup + "'status': {'claim': 'old', 'deletedAt': '2026-01-01T00:00:00Z'}");

        assertThat(dependents().ofBucket("shelf")).hasToString("[persistentvolumeclaim/rows]");
    }

    private void addPod(String name, String metadata) throws IOException {
        add(
                Kind.POD,
                name,
                "'metadata': {'name': '" + name + "', " + metadata + "}, 'spec': {'volumes': [{'claimName': 'data'}]}");
    }

    private void add(Kind kind, String name, String fields) throws IOException {
        String json = "{'metadata': {'namespace': 'shop', 'name': '" + name + "'}, " + fields + "}";
        objects.computeIfAbsent(kind, _ -> new ArrayList<>()).add(new ObjectMapper().readTree(json.replace('\'', '"')));
    }

    private Dependents dependents() {
        return new Dependents(kind -> objects.getOrDefault(kind, List.of()));
    }
}
