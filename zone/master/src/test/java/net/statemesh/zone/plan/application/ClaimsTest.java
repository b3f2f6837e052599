// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.Phase;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.project.ProjectQuota;
import net.statemesh.api.route.RulesJson;
import org.junit.jupiter.api.Test;

class ClaimsTest {
    private static final String HOST = "shop.local-1.statemesh.localhost";

    private final Application older = application("team", "a", "2026-01-01T00:00:00Z");
    private final Application younger = application("rivals", "b", "2026-01-02T00:00:00Z");
    private final List<Application> both = List.of(older, younger);

    @Test
    void oldestOfThoseThatWantAHostGetsIt() {
        assertThat(new Claims(older, both).otherProjectWith(HOST)).isEmpty();
        assertThat(new Claims(younger, both).otherProjectWith(HOST)).contains("team");
    }

    @Test
    void whoHoldsAHostKeepsItFromAnOlderOne() {
        holds(younger);
        assertThat(new Claims(older, both).otherProjectWith(HOST)).contains("rivals");
        assertThat(new Claims(younger, both).otherProjectWith(HOST)).isEmpty();
    }

    @Test
    void hostIsFreeWhenItsHolderIsBeingDeleted() {
        holds(older);
        older.getMetadata().setDeletionTimestamp("2026-01-03T00:00:00Z");
        assertThat(new Claims(younger, both).otherProjectWith(HOST)).isEmpty();
    }

    @Test
    void applicationsOfOneProjectMayShareAHost() {
        Application sister = application("team", "c", "2026-01-03T00:00:00Z");
        assertThat(new Claims(sister, List.of(older, sister)).otherProjectWith(HOST))
                .isEmpty();
    }

    @Test
    void youngerOfTwoApplicationsWithOneAddressIsToldWhoGetsItsRequests() {
        Application sister = sister("/", "{}");
        List<Application> all = List.of(sister, older, younger);
        Entrypoint place = older.getSpec().entrypoints().getFirst();
        assertThat(new Claims(sister, all).otherApplicationAt(place)).contains("shop");
        assertThat(new Claims(older, all).otherApplicationAt(place)).isEmpty();
        assertThat(new Claims(sister, all)
                        .otherApplicationAt(new Entrypoint(HOST, "/elsewhere", place.pathType(), place.port())))
                .isEmpty();
    }

    @Test
    void guardedHolderOfAHostTakesThePathAndTheOlderOneIsTold() {
        Application sister = sister("/", "{allowFrom: ['192.0.2.1']}");
        holds(older);
        holds(sister);

        assertThat(rivalOf(sister, older)).isEmpty();
        assertThat(rivalOf(older, sister)).contains("sister");
    }

    @Test
    void newcomerToAHostTakesNoPathEvenWithAGuard() {
        Application sister = sister("/", "{allowFrom: ['192.0.2.1']}");
        holds(older);

        assertThat(rivalOf(sister, older)).contains("shop");
        assertThat(rivalOf(older, sister)).isEmpty();
    }

    @Test
    void holderKeepsItsPathFromAnOlderApplicationThatRoutersDoNotServe() {
        Application sister = sister("/", "{}");
        holds(sister);

        assertThat(rivalOf(sister, older)).isEmpty();
    }

    @Test
    void spellingsOfOnePathCompete() {
        Application sister = sister("/*", "{}");
        holds(older);
        holds(sister);

        assertThat(rivalOf(sister, older)).contains("shop");
    }

    private static Application sister(String path, String rules) {
        Application sister = application("team", "c", "2026-01-03T00:00:00Z");
        sister.getMetadata().setName("sister");
        sister.setSpec(ApplicationSpec.of(Fixture.WEB)
                .entrypoints(List.of(
                        new Entrypoint(HOST, path, Entrypoint.PathType.PREFIX, 8080).withRules(RulesJson.read(rules))))
                .build());
        return sister;
    }

    private static Optional<String> rivalOf(Application asking, Application other) {
        return new Claims(asking, List.of(asking, other))
                .otherApplicationAt(asking.getSpec().entrypoints().getFirst());
    }

    @Test
    void quotaKeepsTheAcceptedAndThenTheOldest() {
        ProjectQuota one = new ProjectQuota(null, null, null, 1);
        Application sister = application("team", "c", "2026-01-03T00:00:00Z");
        List<Application> all = List.of(older, sister);
        assertThat(new Claims(older, all).outsideQuota(one)).isEmpty();
        assertThat(new Claims(sister, all).outsideQuota(one)).isPresent();
        holds(sister);
        assertThat(new Claims(older, all).outsideQuota(one)).isPresent();
        assertThat(new Claims(sister, all).outsideQuota(one)).isEmpty();
    }

    @Test
    void servicesOfBucketsAndFileSystemsTakeNoQuota() {
        ProjectQuota one = new ProjectQuota(null, null, null, 1);
        Application server = application("team", "s", "2025-01-01T00:00:00Z");
        server.getMetadata().setName(ObjectServerNames.NAME);
        assertThat(Claims.countsAgainstQuota(server)).isTrue();
        server.getMetadata().setLabels(Map.of(ObjectServerNames.LABEL, "true"));
        Application metadata = application("team", "m", "2027-01-01T00:00:00Z");
        metadata.getMetadata().setName("files-media");
        List<Application> all = List.of(server, older, metadata);
        assertThat(new Claims(older, all).outsideQuota(one)).isEmpty();
        assertThat(new Claims(metadata, all).outsideQuota(one)).isPresent();

        metadata.getMetadata()
                .setOwnerReferences(
                        List.of(new OwnerReference(ApiGroup.API_VERSION, false, true, "FileSystem", "media", "f")));
        assertThat(new Claims(metadata, all).outsideQuota(one)).isPresent();
        assertThat(new Claims(metadata, all).outsideQuota(one, fileSystem("media", "another")))
                .isPresent();
        assertThat(new Claims(metadata, all).outsideQuota(one, fileSystem("other", "f")))
                .isPresent();
        assertThat(new Claims(metadata, all).outsideQuota(one, fileSystem("media", "f")))
                .isEmpty();

        holds(metadata);
        assertThat(new Claims(older, all).outsideQuota(one)).isEmpty();
    }

    private static List<FileSystem> fileSystem(String name, String uid) {
        FileSystem fileSystem = new FileSystem();
        fileSystem.setMetadata(
                new ObjectMetaBuilder().withName(name).withUid(uid).build());
        return List.of(fileSystem);
    }

    private static void holds(Application application) {
        application.setStatus(new ApplicationStatus(
                Phase.SERVING,
                "x7k2p",
                1L,
                "aaaaa",
                null,
                1,
                1,
                1,
                "",
                List.of(HOST),
                List.of(),
                List.of(),
                List.of(new Condition(ConditionTypes.ACCEPTED, "True", Reason.READY, null, null, null))));
    }

    private static Application application(String project, String uid, String created) {
        Application application = new Application();
        application.setMetadata(new ObjectMetaBuilder()
                .withNamespace(project)
                .withName("shop")
                .withUid(uid)
                .withCreationTimestamp(created)
                .build());
        application.setSpec(ApplicationSpec.of(Fixture.WEB)
                .entrypoints(List.of(new Entrypoint(HOST, "/", Entrypoint.PathType.PREFIX, 8080)))
                .build());
        return application;
    }
}
