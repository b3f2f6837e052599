// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import net.statemesh.api.Hostnames;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.api.domain.DomainStatus;
import net.statemesh.api.project.DeletedProjects;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectPhase;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.zone.plan.certificate.DomainClaim;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verification of custom domains against a real API server and a DNS server on loopback. */
class MasterDomainsTest extends MasterFixture {
    private FakeResolver dns;
    private String name;

    @BeforeAll
    void useResolver() throws IOException {
        dns = new FakeResolver();
        Map<String, String> settings =
                new HashMap<>(TestZone.SETTINGS.toConfigMap().getData());
        settings.putAll(Map.of("resolver", dns.address(), "addresses", "192.0.2.1"));
        zone.killMaster();
        zone.rawSettings(settings);
        zone.startMaster();
    }

    @AfterAll
    void stopResolver() {
        dns.close();
    }

    @BeforeEach
    void newName() {
        name = project + ".example";
    }

    private String deploy(String namespace) {
        zone.deploy(namespace, "shop", web("web:1").build());
        String id = await().until(
                        () -> zone.application(namespace, "shop").getStatus().id(), found -> found != null);
        return Hostnames.generated("shop", id, TestZone.SETTINGS);
    }

    private String rival() {
        zone.addProject(project + "-next", ProjectSpec.ownedBy("bob"));
        return project + "-next";
    }

    private String projectHost(String namespace) {
        return DomainClaim.projectHost(
                zone.admin()
                        .namespaces()
                        .withName(namespace)
                        .get()
                        .getMetadata()
                        .getUid(),
                TestZone.SETTINGS);
    }

    private Resource<CustomDomain> domain(String namespace) {
        return zone.admin().resources(CustomDomain.class).inNamespace(namespace).withName(name);
    }

    /** Adds the domain or asks for a new check, and returns the result. */
    private DomainStatus check(String namespace, String application) {
        return check(namespace, application, "");
    }

    private DomainStatus check(String namespace, String application, String bucket) {
        CustomDomain domain = new CustomDomain();
        domain.setMetadata(
                new ObjectMetaBuilder().withNamespace(namespace).withName(name).build());
        domain.setSpec(new CustomDomain.Spec(application, UUID.randomUUID().toString(), bucket));
        Long generation =
                zone.admin().resource(domain).serverSideApply().getMetadata().getGeneration();
        // The master's cache may receive the domain before the namespace of a new project.
        return await().until(
                        () -> domain(namespace).get().getStatus(),
                        status -> status != null
                                && generation.equals(status.observedGeneration())
                                && !"The project does not exist.".equals(status.message()));
    }

    /** The master's cache may receive a new application after the domain that names it. */
    private void awaitProven(String namespace, String host) {
        await().untilAsserted(() ->
                assertThat(domain(namespace).get().getStatus().provenFor()).isEqualTo(host));
    }

    @Test
    void cnameMovesADomainAwayFromALeftoverTxtRecord() throws IOException {
        String next = rival();
        String oldHost = deploy(project);
        String newHost = deploy(next);
        dns.publish(name + " A 192.0.2.1", "_statemesh." + name + " TXT " + oldHost);
        check(project, "shop");
        awaitProven(project, oldHost);

        dns.publish(name + " CNAME " + newHost, "_statemesh." + name + " TXT " + oldHost);

        check(next, "shop");
        awaitProven(next, newHost);
        assertThat(domain(project).get().verified()).isFalse();
        assertThat(domain(project).get().getStatus().message()).contains("another project", newHost);
    }

    @Test
    void secondTxtRecordWaitsUntilTheFirstIsRemoved() throws IOException {
        String next = rival();
        String first = "_statemesh." + name + " TXT " + projectHost(project);
        String second = "_statemesh." + name + " TXT " + projectHost(next);
        dns.publish(name + " A 192.0.2.1", first);
        check(project, "");
        dns.publish(name + " A 192.0.2.1", second, first);

        DomainStatus waiting = check(next, "");
        assertThat(waiting.provenFor()).isNull();
        assertThat(waiting.missing())
                .containsExactly("remove  _statemesh." + name + ". TXT \"" + projectHost(project) + "\"");

        dns.publish(name + " A 192.0.2.1", second);
        assertThat(check(next, "").phase()).isEqualTo(DomainStatus.Stage.SERVING);
        assertThat(domain(project).get().verified()).isFalse();
    }

    @Test
    void domainServesABucketOnlyWhileItExistsAndWithoutAnApplication() throws IOException {
        dns.publish(name + " CNAME " + projectHost(project));
        assertThat(check(project, "", "site").message()).contains("has no bucket 'site'");

        PlayedBucket site = new PlayedBucket(zone.admin(), project, "site").create("{}");
        await().until(() -> domain(project).get().getStatus().phase() == DomainStatus.Stage.SERVING);
        assertThat(domain(project).get().getStatus().provenFor()).isEqualTo(projectHost(project));

        // A domain that serves is otherwise checked again only after ten minutes.
        site.resource().delete();
        await().until(() -> domain(project).get().getStatus().phase() == DomainStatus.Stage.WAITING);
        assertThat(domain(project).get().getStatus().message()).contains("has no bucket 'site'");

        DomainStatus both = check(project, "shop", "site");
        assertThat(both.provenFor()).isNull();
        assertThat(both.message()).contains("spec.bucket is 'site'");
    }

    @Test
    void domainIsVerifiedWithoutAnApplicationAndCanBeAttachedLater() throws IOException {
        assertThat(check(project, "").missing()).contains("add  " + name + ". CNAME " + projectHost(project) + ".");

        dns.publish(name + " CNAME " + projectHost(project));
        assertThat(check(project, "").provenFor()).isEqualTo(projectHost(project));
        assertThat(check(rival(), "").provenFor()).isNull();

        String host = deploy(project);
        await().untilAsserted(
                        () -> assertThat(check(project, "shop").provenFor()).isEqualTo(host));
    }

    @Test
    void domainBehindACdnServesOnceTheTxtRecordProvesIt() throws IOException {
        String proof = "_statemesh." + name + ". TXT \"" + projectHost(project) + "\"";
        dns.publish(name + " A 198.51.100.7");
        assertThat(check(project, "").message()).contains("CDN", proof);

        dns.publish(name + " A 198.51.100.7", proof);
        DomainStatus status = check(project, "");

        assertThat(status.phase()).isEqualTo(DomainStatus.Stage.SERVING);
        assertThat(status.missing()).isEmpty();
    }

    @Test
    @Tag("slow")
    void dnsOutageNeitherRevokesNorGrantsADomain() throws IOException {
        dns.publish(name + " CNAME " + projectHost(project));
        check(project, "");
        dns.fail();

        assertThat(check(project, "").phase()).isEqualTo(DomainStatus.Stage.SERVING);
        DomainStatus other = check(rival(), "");
        assertThat(other.provenFor()).isNull();
        assertThat(other.message()).contains("SERVFAIL");
    }

    /** The CNAME record names the host of the application or of the project, and stays as it is. */
    @ParameterizedTest(name = "{0} | record of the {1} | {2}")
    @CsvSource(textBlock = """
            # change,              the record names, outcome
            application deleted,   application,      no application
            application deleted,   project,          no application
            application recreated, application,      record is stale
            application recreated, project,          serves
            domain recreated,      application,      serves
            project recreated,     application,      record is stale
            project recreated,     project,          record is stale
            """)
    @Tag("slow")
    void leftoverRecordProvesADomainOnlyForWhatItNamed(String change, String target, String outcome)
            throws IOException {
        String host = deploy(project);
        dns.publish(name + " CNAME " + (target.equals("project") ? projectHost(project) : host));
        awaitOutcome(host, "serves");

        switch (change) {
            case "application deleted", "application recreated" -> {
                zone.admin().resource(zone.application(project, "shop")).delete();
                await().until(() -> zone.application(project, "shop") == null
                        && !domain(project).get().verified());
            }
            case "domain recreated" -> domain(project).delete();
            case "project recreated" -> {
                zone.admin().resources(Project.class).withName(project).delete();
                await().until(() -> zone.project(project) == null
                        && zone.admin().namespaces().withName(project).get() == null);
                Project successor = new Project();
                successor.getMetadata().setName(project);
                successor.getMetadata().setAnnotations(Map.of(DeletedProjects.REUSE, "true"));
                successor.setSpec(ProjectSpec.ownedBy("eve"));
                zone.admin().resource(successor).create();
                await().until(() -> zone.project(project).getStatus().phase() == ProjectPhase.READY);
            }
            default -> throw new IllegalArgumentException(change);
        }

        boolean isRedeployed = change.equals("application recreated") || change.equals("project recreated");
        awaitOutcome(isRedeployed ? deploy(project) : host, outcome);
    }

    private void awaitOutcome(String host, String outcome) {
        await().untilAsserted(() -> {
            DomainStatus status = check(project, "shop");
            assertThat(status.provenFor()).isEqualTo(outcome.equals("serves") ? host : null);
            switch (outcome) {
                case "serves" -> assertThat(status.phase()).isEqualTo(DomainStatus.Stage.SERVING);
                case "no application" -> assertThat(status.message()).contains("has no application 'shop'");
                case "record is stale" ->
                    assertThat(String.join(" ", status.missing())).contains("to  " + host);
                default -> throw new IllegalArgumentException(outcome);
            }
        });
    }
}
