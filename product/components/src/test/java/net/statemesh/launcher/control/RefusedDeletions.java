// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static net.statemesh.api.dependents.Dependent.Kind.APPLICATION;
import static net.statemesh.api.dependents.Dependent.Kind.BUCKET;
import static net.statemesh.api.dependents.Dependent.Kind.DATABASE;
import static net.statemesh.api.dependents.Dependent.Kind.DEPLOYMENT;
import static net.statemesh.api.dependents.Dependent.Kind.FILE_SYSTEM;
import static net.statemesh.api.dependents.Dependent.Kind.PERSISTENT_VOLUME_CLAIM;
import static net.statemesh.api.dependents.Dependent.Kind.POD;
import static net.statemesh.api.dependents.Dependent.Kind.VIRTUAL_MACHINE;
import static net.statemesh.api.dependents.Dependent.Kind.VOLUME;
import static net.statemesh.launcher.control.PolicedProject.ACCEPTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import net.statemesh.api.dependents.Dependent.Kind;
import net.statemesh.zone.cache.WorkloadCache;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.inuse.InUseController;

/** Deletes each kind of store while each kind of user has it, and after the user has gone. */
record RefusedDeletions(PolicedProject project) {
    private static final String DRY_RUN = "?dryRun=All";
    private static final String POD_SPEC =
            "{serviceAccountName: idle, containers: [{name: c, image: i}], volumes: [{name: v, persistentVolumeClaim: {claimName: %s}}]}";

    private record Row(Kind kind, String name, String subject, Kind userKind, String user) {
        String refusal() {
            return "SM-POLICY-001: The " + subject + " is in use by " + userKind.word() + "/" + user
                    + ". To delete it, first delete these, or change them so that they no longer use it.";
        }
    }

    private static final List<Row> ROWS = List.of(
            new Row(BUCKET, "photos", "bucket 'photos'", APPLICATION, "web"),
            new Row(BUCKET, "db-orders-1", "bucket 'db-orders-1'", DATABASE, "orders"),
            new Row(BUCKET, "files-docs", "bucket 'files-docs'", FILE_SYSTEM, "docs"),
            new Row(BUCKET, "vault", "bucket 'vault'", PERSISTENT_VOLUME_CLAIM, "rows"),
            new Row(DATABASE, "orders", "database 'orders'", APPLICATION, "web"),
            new Row(FILE_SYSTEM, "docs", "file system 'docs'", APPLICATION, "web"),
            new Row(PERSISTENT_VOLUME_CLAIM, "rows", "volume 'rows'", APPLICATION, "web"),
            new Row(VOLUME, "pvc-rows", "volume 'rows'", APPLICATION, "web"),
            new Row(PERSISTENT_VOLUME_CLAIM, "guest-root", "volume 'guest-root'", VIRTUAL_MACHINE, "guest"),
            new Row(PERSISTENT_VOLUME_CLAIM, "cache", "volume 'cache'", DEPLOYMENT, "stopped"),
            new Row(PERSISTENT_VOLUME_CLAIM, "scratch", "volume 'scratch'", POD, "import"));

    void check() throws Exception {
        createStores();
        createUsers();
        try (ZoneCache zone = new ZoneCache(project.master());
                WorkloadCache workloads = new WorkloadCache(project.master(), zone)) {
            zone.start().get();
            try (InUseController _ = new InUseController(project.master(), workloads)) {
                ROWS.forEach(row -> awaitDryRun(row.kind(), row.name(), row.refusal()));
                everyFormOfDeletionIsRefused();
                storesWithoutDataCanBeDeleted();
                detachedStoreCanBeDeleted();
                serviceKeyCannotBeAttached();
            }
        }
        deletedUsersStopCountingWithoutTheMaster();
    }

    private void everyFormOfDeletionIsRefused() {
        for (Row row : ROWS) {
            assertThat(project.delete(row.kind(), "/" + row.name())).isEqualTo(row.refusal());
            assertThat(project.delete(row.kind(), "?fieldSelector=metadata.name%3D" + row.name()))
                    .isEqualTo(row.refusal());
        }
        assertThat(project.patch(VOLUME, "pvc-rows", "spec: {purge: true}")).contains("volume 'rows' is in use");
        assertThat(project.patch(VOLUME, "pvc-rows", "spec: {snapshots: [a]}")).isEqualTo(ACCEPTED);
        assertThat(PolicedProject.outcome(() -> PolicedProject.object(project.master(), BUCKET, "photos")
                        .dryRun()
                        .delete()))
                .isEqualTo(ACCEPTED);
    }

    private void storesWithoutDataCanBeDeleted() {
        project.create(VOLUME, "pvc-cache", "spec: {}, status: {claim: cache, phase: Pending}");
        awaitDryRun(PERSISTENT_VOLUME_CLAIM, "cache", ACCEPTED);
        assertThat(project.delete(DATABASE, "/failed")).isEqualTo(ACCEPTED);
    }

    private void detachedStoreCanBeDeleted() {
        assertThat(project.patch(APPLICATION, "web", "spec: {shared: null}")).isEqualTo(ACCEPTED);
        awaitDryRun(FILE_SYSTEM, "docs", ACCEPTED);
    }

    private void serviceKeyCannotBeAttached() {
        String mount = "spec: {secrets: [{path: /key, secret: {name: bucket.%s, key: a}}]}";
        project.createApplication("reader", "", "");
        assertThat(project.patch(APPLICATION, "reader", mount.formatted("files-docs.default")))
                .startsWith("SM-POLICY-002: The bucket 'files-docs'");
        assertThat(project.patch(APPLICATION, "reader", mount.formatted("files-docs.reader")))
                .isEqualTo(ACCEPTED);
        project.delete(APPLICATION, "/reader");
    }

    /** The namespace still lists every user, as it does in the moment after a deletion. */
    private void deletedUsersStopCountingWithoutTheMaster() {
        for (Row row : ROWS.reversed().subList(0, ROWS.size() - 4)) {
            project.delete(row.userKind(), "/" + row.user());
            awaitDryRun(row.kind(), row.name(), ACCEPTED);
        }
        assertThat(project.delete(BUCKET, "/vault")).contains("in use by persistentvolumeclaim/rows");
        // The finalizer keeps the terminating namespace and its content.
        project.admin().namespaces().withName(PolicedProject.NAME).delete();
        awaitDryRun(BUCKET, "vault", ACCEPTED);
    }

    private void awaitDryRun(Kind kind, String name, String expected) {
        await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .untilAsserted(() ->
                        assertThat(project.delete(kind, "/" + name + DRY_RUN)).isEqualTo(expected));
    }

    private void createStores() {
        for (String bucket : List.of("photos", "vault", "db-orders-1", "files-docs")) {
            project.create(BUCKET, bucket, """
                    metadata: {labels: {%s}}, spec: {}, status: {bucketName: %s, endpoint: 'https://s3.test'}
                    """.formatted(
                            bucket.equals("files-docs") ? "statemesh.net/file-system: docs" : "", bucket));
        }
        project.create(
                DATABASE, "orders", "spec: {}, status: {server: {initialized: true}, backups: {archive: db-orders-1}}");
        project.create(DATABASE, "failed", "spec: {}");
        project.create(FILE_SYSTEM, "docs", "spec: {}, status: {bucket: files-docs}");
        for (String claim : List.of("rows", "guest-root", "cache", "scratch")) {
            project.create(PERSISTENT_VOLUME_CLAIM, claim, """
                    spec: {accessModes: [ReadWriteOnce], volumeName: pvc-%s, resources: {requests: {storage: 1Gi}}}
                    """.formatted(claim));
        }
        project.create(VOLUME, "pvc-rows", """
                metadata: {finalizers: [example.test/held]},
                spec: {backup: {url: 'https://s3.test/vault/rows'}}, status: {claim: rows, phase: Healthy}
                """);
    }

    private void createUsers() {
        project.createApplication("web", "", """
                volumes: [{name: rows, path: /rows}], shared: [{name: docs, path: /docs}],
                secrets: [{path: /a, secret: {name: bucket.photos.default, key: a}},
                  {path: /b, secret: {name: database.orders, key: a}}, {path: /c, secret: {name: database.failed, key: a}}]
                """);
        project.create(VIRTUAL_MACHINE, "guest", "spec: {disks: [{name: root, size: 1Gi}]}");
        String uid = PolicedProject.object(project.admin(), VIRTUAL_MACHINE, "guest")
                .get()
                .getMetadata()
                .getUid();
        project.createApplication(
                "guest",
                "ownerReferences: [{apiVersion: statemesh.net/v1alpha1, kind: VirtualMachine, name: guest, controller: true, uid: '%s'}]"
                        .formatted(uid),
                "volumes: [{name: root, path: /root, size: 1Gi}]");
        project.create(DEPLOYMENT, "stopped", """
                spec: {replicas: 0, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: %s}}
                """.formatted(POD_SPEC.formatted("cache")));
        project.create(POD, "import", "spec: " + POD_SPEC.formatted("scratch"));
    }
}
