// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static net.statemesh.api.dependents.Dependent.Kind.APPLICATION;
import static net.statemesh.api.dependents.Dependent.Kind.BUCKET;
import static net.statemesh.api.dependents.Dependent.Kind.VOLUME;
import static net.statemesh.launcher.control.PolicedProject.ACCEPTED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Consent;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.LostGuards;

/** Makes the updates that would lose data or a guard. */
record RefusedChanges(PolicedProject project) {
    private static final String GUARD = "rules: {allowFrom: [192.0.2.0/24]}";
    private static final String LOSES_GUARD = "SM-ROLLOUT-021";
    private static final int RANDOM_UPDATES = 120;

    void check() {
        guardIsRemovedOnlyWithFreshConsent();
        policyAgreesWithLostGuards();
        largestApplicationStaysWithinTheCostLimit();
        project.delete(APPLICATION, "/site");
        volumeIsReplacedOnlyWithConsent();
        failoverExcludesStorage();
        managedBucketStaysPrivateAndReadOnly();
        snapshotNamesAreUnique();
    }

    private void guardIsRemovedOnlyWithFreshConsent() {
        String guarded = "entrypoints: [{port: 80}, {port: 80, path: /admin, " + GUARD + "}]";
        String open = "spec: {entrypoints: [{port: 80}]}";
        project.createApplication("site", "", guarded);
        assertThat(project.patch(APPLICATION, "site", open))
                .startsWith(LOSES_GUARD + ": 'site' was not changed, because it would lose a guard: /admin would");
        assertThat(project.patch(APPLICATION, "site", "spec: {" + guarded.replace("allowFrom", "alowFrom") + "}"))
                .contains("alowFrom");
        assertThat(project.patch(APPLICATION, "site", annotated(Consent.REMOVE_GUARDS, "a") + open))
                .isEqualTo(ACCEPTED);
        assertThat(project.patch(APPLICATION, "site", "spec: {" + guarded + "}"))
                .isEqualTo(ACCEPTED);
        assertThat(project.patch(APPLICATION, "site", annotated(Consent.REMOVE_GUARDS, "a") + open))
                .startsWith(LOSES_GUARD);
    }

    /** The master is exempt, and sets each starting point. */
    private void policyAgreesWithLostGuards() {
        Random random = new Random(1);
        List<Boolean> verdicts = new ArrayList<>();
        for (int i = 0; i < RANDOM_UPDATES; i++) {
            List<Entrypoint> before = entrypoints(random, List.of());
            List<Entrypoint> after = entrypoints(random, before.subList(random.nextInt(2), before.size()));
            boolean loses = !LostGuards.between(before, after).isEmpty();
            assertThat(project.patch(project.master(), APPLICATION, "site", spec(before)))
                    .isEqualTo(ACCEPTED);
            assertThat(project.patch(APPLICATION, "site", spec(after)))
                    .as("%s to %s", spec(before), spec(after))
                    .startsWith(loses ? LOSES_GUARD : ACCEPTED);
            verdicts.add(loses);
        }
        assertThat(verdicts).contains(true, false);
    }

    private List<Entrypoint> entrypoints(Random random, List<Entrypoint> kept) {
        List<Entrypoint> all = new ArrayList<>(kept);
        for (int left = kept.isEmpty() ? 3 : 1; left > 0; left--) {
            String yaml = "{%s %s port: %s, %s}"
                    .formatted(
                            pick(random, "", "", "host: b.test,"),
                            pick(
                                    random,
                                    "",
                                    "",
                                    "path: /a,",
                                    "path: /a, pathType: Exact,",
                                    "path: /a/b/,",
                                    "path: /ab,",
                                    "protocol: RawTCP,"),
                            pick(random, "80", "80", "81"),
                            pick(
                                    random,
                                    "",
                                    GUARD,
                                    "rules: {basicAuth: ['a:b']}",
                                    "rules: {clientAuthority: c}",
                                    "rules: {public: true}"));
            Entrypoint next =
                    project.admin().getKubernetesSerialization().convertValue(project.tree(yaml), Entrypoint.class);
            all.removeIf(next::collidesWith);
            all.add(next);
        }
        return all;
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String spec(List<Entrypoint> entrypoints) {
        return "spec: {entrypoints: "
                + project.admin().getKubernetesSerialization().asJson(entrypoints) + "}";
    }

    private void largestApplicationStaysWithinTheCostLimit() {
        String many = IntStream.range(1, ApplicationSpec.MAX_ENTRYPOINTS)
                .mapToObj(i -> "{port: 80, path: /path-" + i + ", " + GUARD + "}")
                .collect(Collectors.joining(", "));
        project.patch(project.master(), APPLICATION, "site", "spec: {entrypoints: [" + many + "]}");
        assertThat(project.patch(APPLICATION, "site", "spec: {entrypoints: [{port: 80}, " + many + "]}"))
                .isEqualTo(ACCEPTED);
    }

    private void volumeIsReplacedOnlyWithConsent() {
        String renamed = "spec: {volumes: [{name: new, path: /data, size: 1Gi}]}";
        project.createApplication("store", "", "volumes: [{name: old, path: /data, size: 1Gi}]");
        assertThat(project.patch(APPLICATION, "store", renamed))
                .startsWith(
                        "SM-ROLLOUT-023: 'store' was not changed, because it would start without the data of the volume store-old.");
        assertThat(project.patch(APPLICATION, "store", "spec: {volumes: null, shared: [{name: new, path: /data/a}]}"))
                .startsWith("SM-ROLLOUT-023");
        assertThat(project.patch(APPLICATION, "store", "spec: {volumes: [{name: restored, path: /data}]}"))
                .isEqualTo(ACCEPTED);
        assertThat(project.patch(APPLICATION, "store", annotated(Consent.REPLACE_VOLUMES, "a") + renamed))
                .isEqualTo(ACCEPTED);
    }

    private void failoverExcludesStorage() {
        String paired = annotated("statemesh.net/failover", "west/shop/uid");
        String variable = "spec: {containers: [{name: c, image: i, env: [{name: A, secret: {name: %s, key: a}}]}]}";
        assertThat(project.patch(APPLICATION, "store", paired))
                .startsWith("SM-ROLLOUT-022: An application with failover cannot use the volume at /data,");
        assertThat(project.patch(project.master(), APPLICATION, "store", paired))
                .isEqualTo(ACCEPTED);
        assertThat(project.patch(APPLICATION, "store", variable.formatted("token")))
                .isEqualTo(ACCEPTED);
        assertThat(project.patch(APPLICATION, "store", variable.formatted("database.orders")))
                .contains("cannot use the database orders,");
        assertThat(project.patch(APPLICATION, "store", variable.formatted("bucket.photos.default")))
                .contains("cannot use a bucket of the zone,");
        project.delete(APPLICATION, "/store");
    }

    private void managedBucketStaysPrivateAndReadOnly() {
        project.create(BUCKET, "db-old-1", "metadata: {labels: {statemesh.net/database-archive: db-old-1}}, spec: {}");
        assertThat(List.of(
                        "spec: {keys: [{name: default}, {name: mine}]}",
                        "spec: {keys: [{name: default, permission: Admin}]}",
                        "spec: {publicRead: true}",
                        "metadata: {labels: null}"))
                .allSatisfy(change -> assertThat(project.patch(BUCKET, "db-old-1", change))
                        .startsWith("SM-POLICY-002: The bucket 'db-old-1' holds the data of a database"));
        assertThat(project.patch(BUCKET, "db-old-1", """
                        spec: {deleteObjects: true, keys: [{name: default, nonce: a}, {name: mine, permission: ReadOnly}]}
                        """)).isEqualTo(ACCEPTED);
    }

    private void snapshotNamesAreUnique() {
        project.create(VOLUME, "pvc-data", "spec: {snapshots: [before]}");
        assertThat(project.patch(VOLUME, "pvc-data", "spec: {snapshots: [before, before]}"))
                .startsWith("SM-POLICY-003: A snapshot named 'before' exists already");
        assertThat(project.patch(VOLUME, "pvc-data", "spec: {snapshots: [before, after]}"))
                .isEqualTo(ACCEPTED);
    }

    private static String annotated(String key, String value) {
        return "metadata: {annotations: {" + key + ": " + value + "}}, ";
    }
}
