// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.ProbeSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TranslationTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            privileged: true                          | privileged: containers cannot have
            cap_add: [CHOWN, NET_ADMIN]               | cap_add: containers have Docker's default
            network_mode: host                        | network_mode: a service cannot share a
            extra_hosts: ["a:10.0.0.1"]               | extra_hosts: name resolution cannot
            user: a b                                 | user: it is 'a b'
            stop_signal: SIGNAL                       | stop_signal: it is 'SIGNAL'
            volumes: [/var/run/docker.sock:/d.sock]   | volumes[0]: '/var/run/docker.sock' is a path of the host
            volumes: [~/.ssh:/keys:ro]                | volumes[0]: '/home/me/.ssh' is a path of the host
            volumes: [./a.yml:/etc/a.yml:ro]          | volumes[0]: 'a.yml' does not exist
            volumes: [data:/data]                     | volumes[0]: there is no volume 'data'
            secrets: [key]                            | secrets[0]: there is no secret 'key'
            networks: [back]                          | networks[0]: there is no network 'back'
            networks: {default: {ipv4_address: a}}    | networks.default.ipv4_address: a replica gets its address
            depends_on: [db]                          | depends_on[0]: there is no service 'db'
            depends_on: [web]                         | depends_on[0]: services wait for each other
            env_file: none                            | env_file: 'none' does not exist
            build: .                                  | build: 'Dockerfile' does not exist
            restart: "no"                             | restart: a service is restarted whenever it exits
            restart: sometimes                        | restart: it is 'sometimes'
            mem_limit: much                           | mem_limit: it is 'much'
            stop_grace_period: 10                     | stop_grace_period: it is '10'
            entrypoint: []                            | entrypoint: it is empty, and there is no command
            healthcheck: {test: [curl, a]}            | healthcheck.test: it is a list
            deploy: {mode: global}                    | deploy.mode: a service has a number of replicas
            x-statemesh: {fixed_address: true}        | x-statemesh.fixed_address: an address needs ports
            """)
    void whatWouldChangeTheMeaningStops(String key, String finding) {
        assertThat(ProjectFolder.ofWeb(key).stops())
                .singleElement()
                .asString()
                .startsWith("compose.yaml:4: services.web." + finding)
                .contains(" → ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "read_only: true",
                "logging: {driver: json-file}",
                "labels: [a=b]",
                "ulimits: {nofile: 1}",
                "tmpfs: /run",
                "volumes: [/etc/localtime:/etc/localtime:ro]",
                "restart: on-failure:3"
            })
    void whatIsHarmlessIsANote(String key) {
        assertThat(ProjectFolder.ofWeb(key).stops()).isEmpty();
        assertThat(ProjectFolder.ofWeb(key).notes()).singleElement().asString().startsWith("compose.yaml:4: ");
    }

    @Test
    void whatAsksForNothingIsNotMentioned() {
        assertThat(ProjectFolder.ofWeb(
                                "privileged: false\ncap_add: [CAP_CHOWN]\ndns: []\nplatform: linux/amd64\ndevelop: {watch: []}")
                        .stack()
                        .findings())
                .isEmpty();
    }

    @Test
    void processAndLimitsAreKept() {
        Stack stack = ProjectFolder.ofWeb("""
                entrypoint: /init --
                command: [serve]
                user: 1000:root
                working_dir: /srv
                stop_grace_period: 1m0.5s
                mem_limit: 1.5gb
                deploy: {replicas: 3, resources: {limits: {cpus: "0.50"}, reservations: {memory: 64M}}}
                """).stack();
        ContainerSpec web = ProjectFolder.container(stack, "web");
        assertThat(List.of(web.command(), web.args(), web.user(), web.workingDir()))
                .containsExactly(List.of("/init", "--"), List.of("serve"), "1000:0", "/srv");
        assertThat(web.resources().limits())
                .isEqualTo(new ComputeResources.Amounts(new Quantity("500m"), new Quantity("1536Mi")));
        assertThat(web.resources().requests())
                .isEqualTo(new ComputeResources.Amounts(new Quantity("20m"), new Quantity("64Mi")));
        assertThat(ProjectFolder.workload(stack, "web").spec())
                .extracting(ApplicationSpec::replicas, ApplicationSpec::terminationGracePeriodSeconds)
                .containsExactly(3, 61);
    }

    /** kube-compose/kube-compose#152 */
    @Test
    void anEmptyEntrypointLeavesTheCommandAlone() {
        ContainerSpec web = ProjectFolder.container(
                ProjectFolder.ofWeb("entrypoint: ''\ncommand: run it").stack(), "web");
        assertThat(List.of(web.command(), web.args())).containsExactly(List.of("run", "it"), List.of());
    }

    /** kubernetes/kompose#1636 */
    @Test
    void dollarsReachTheContainerAsTheyAre() {
        ContainerSpec web = ProjectFolder.container(
                ProjectFolder.ofWeb(
                                "command: [sh, -c, 'echo $$A $$(A) $$$$']\nenvironment: {A: 'https://$$(INGRESS_DOMAIN)/$$(A)'}")
                        .stack(),
                "web");
        assertThat(web.args().getLast()).isEqualTo("echo $$A $$(A) $$$$");
        assertThat(web.env()).containsExactly(EnvVariable.of("A", "https://$(INGRESS_DOMAIN)/$$(A)"));
    }

    @Test
    void unitsOfTimeMayBeInUpperCase() {
        ContainerSpec web = ProjectFolder.container(
                ProjectFolder.ofWeb("healthcheck: {test: x, interval: 1m30S}").stack(), "web");
        assertThat(web.readinessProbe().periodSeconds()).isEqualTo(90);
    }

    /** kubernetes/kompose#934, #1564 */
    @Test
    void aHealthCheckNeedsNeitherTimesNorATest() {
        ContainerSpec web = ProjectFolder.container(
                ProjectFolder.ofWeb("healthcheck: {test: 'psql -c \"select 1\"'}")
                        .stack(),
                "web");
        assertThat(web.readinessProbe())
                .isEqualTo(new ProbeSpec(
                        null,
                        null,
                        new ProbeSpec.ExecProbe(List.of("/bin/sh", "-c", "psql -c \"select 1\"")),
                        0,
                        30,
                        30,
                        1,
                        3));
        assertThat(web.livenessProbe()).isNull();
        for (String none : List.of("{interval: 5s}", "{test: [NONE]}", "{test: x, disable: true}")) {
            assertThat(ProjectFolder.container(
                                    ProjectFolder.ofWeb("healthcheck: " + none).stack(), "web")
                            .readinessProbe())
                    .isNull();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web:1    | 3000, {target: 9, app_protocol: http}                | 9
            web:1    | "8080:80"                                            |
            web:1    | "443:443", "80:1234"                                 |
            adminer  | "8080:8080"                                          |
            web:1    | {target: 80, host_ip: 127.0.0.1, app_protocol: http} |
            web:1    | "80:80/udp"                                          |
            web:1    | {target: 80, app_protocol: grpc}                     |
            postgres | "5432:5432"                                          |
            """)
    void onlyAPortThatIsDeclaredAsHttpGetsAPublicAddress(String image, String ports, Integer reached) {
        ProjectFolder folder = ProjectFolder.of("services: {web: {image: '" + image + "', ports: [" + ports + "]}}");
        assertThat(ProjectFolder.workload(folder.stack(), "web").spec().entrypoints())
                .extracting(Entrypoint::port)
                .isEqualTo(Optional.ofNullable(reached).stream().toList());
        assertThat(folder.notes()).anyMatch(note -> note.contains("public"));
    }

    @Test
    void secretValuesAreInSecretsAndNowhereElse() {
        ProjectFolder folder = ProjectFolder.of("""
                services:
                  web:
                    image: web:1
                    command: serve --auth ${CACHE_PASSWORD} --fast
                    healthcheck: {test: [CMD, ping, "-p${CACHE_PASSWORD}"]}
                    env_file: more
                    environment:
                      DB_PASSWORD: hush1
                      DB: postgres://me:hush2@db/shop
                      OPTIONS: $OPTIONS
                      COPY: ${PLAIN}
                      DB_PASSWORD_FILE: /run/secrets/one
                    secrets: [one, {source: two, target: other, mode: 0440}]
                    configs: [app]
                    volumes: [./tls.pem:/etc/tls.pem:ro, ./one.txt:/one:ro, ./more:/more:ro, ./.env:/env:ro]
                secrets: {one: {file: one.txt}, two: {environment: PLAIN}}
                configs: {app: {content: "login $CACHE_PASSWORD"}}
                """)
                .file(".env", "CACHE_PASSWORD=hush3\nPLAIN=hush4\nOPTIONS=-x $CACHE_PASSWORD")
                .file("more", "STRIPE=hush5")
                .file("one.txt", "hush6\n")
                .file("tls.pem", "-----BEGIN PRIVATE KEY-----\nhush7");
        Stack stack = folder.stack();
        assertThat(ProjectFolder.visible(stack)).doesNotContain("hush").contains("/run/secrets/one");
        ContainerSpec web = ProjectFolder.container(stack, "web");
        assertThat(web.args()).containsExactly("serve", "--auth", "$(STATEMESH_SECRET_1)", "--fast");
        assertThat(web.readinessProbe().exec().command())
                .containsExactly("/bin/sh", "-c", "eval \"exec $STATEMESH_SECRET_2\"");
        assertThat(web.env())
                .filteredOn(variable -> variable.secret() != null)
                .extracting(variable -> variable.name() + "=" + folder.secret(variable.secret()))
                .contains(
                        "DB_PASSWORD=hush1",
                        "STRIPE=hush5",
                        "STATEMESH_SECRET_1=hush3",
                        "STATEMESH_SECRET_2='ping' '-phush3'");
        assertThat(ProjectFolder.workload(stack, "web").spec().secrets())
                .extracting(Mounts.Secret::path, Mounts.Secret::mode, secret -> folder.secret(secret.secret()))
                .contains(
                        tuple("/run/secrets/one", "0444", "hush6\n"),
                        tuple("/run/secrets/other", "0440", "hush4"),
                        tuple("/app", "0444", "login hush3"));
    }

    @Test
    void aSecretValueInTheWrongPlaceIsNotQuoted() {
        assertThat(ProjectFolder.ofWeb("ports: [$API_TOKEN]")
                        .shell("API_TOKEN", "hush")
                        .stops())
                .singleElement()
                .asString()
                .contains("it is a secret value")
                .doesNotContain("hush");
    }

    @Test
    void aMountedFolderHidesThatOfTheImageAndKeepsItsFilesAsTheyAre() {
        ApplicationSpec web = ProjectFolder.workload(
                        ProjectFolder.ofWeb("volumes: [./b.conf:/srv/a.conf:ro, './conf:/srv:ro']")
                                .file("conf/a.conf", "a")
                                .file("b.conf", "b ü\n".repeat(20_000))
                                .file("conf/bin/run.sh", "run")
                                .file("conf/logo", new byte[] {-1, 0})
                                .stack(),
                        "web")
                .spec();
        assertThat(web.scratch()).extracting(Mounts.Scratch::path).containsExactly("/srv");
        assertThat(web.files())
                .containsExactlyInAnyOrder(
                        new Mounts.File("/srv/a.conf", "b ü\n".repeat(20_000), null, "0644", false),
                        new Mounts.File("/srv/bin/run.sh", "run", null, "0755", false),
                        new Mounts.File("/srv/logo", null, "/wA=", "0644", false));
    }

    @Test
    void whatIsTooMuchForAnApplicationIsToldWithItsLine() {
        ProjectFolder many =
                ProjectFolder.ofWeb("volumes: [./site:/srv:ro]\nbuild: .").file("Dockerfile", "");
        IntStream.range(0, 33).forEach(i -> many.file("site/" + i, "x"));
        assertThat(many.stops()).singleElement().asString().contains("compose.yaml:4", "more than 32 files");
        assertThat(ProjectFolder.ofWeb("volumes: [data:/data]\nscale: 2")
                        .override("volumes: {data: {x-statemesh: {shared: false}}}")
                        .stops())
                .singleElement()
                .asString()
                .startsWith("compose.yaml:2: services.web: as an application, its spec.replicas would be '2'");
    }

    @Test
    void aNameThatCannotResolveStopsOnlyWhereItIsAskedFor() {
        String file = "services:\n  my.db: {image: db:1}\n  web: {image: web:1, environment: [%s]}";
        for (String use : List.of("DB_HOST=my.db", "DB=my.db:5432", "DB=mysql://my.db/shop")) {
            assertThat(ProjectFolder.of(file.formatted(use)).stops())
                    .singleElement()
                    .asString()
                    .contains("compose.yaml:2", "'web' uses it");
        }
        assertThat(ProjectFolder.of(file.formatted("DB_NAME=my.db")).stack().declared())
                .contains("my-db");
        assertThat(ProjectFolder.of("services: {a-b: {image: a}, A_B: {image: a}}")
                        .stops())
                .singleElement()
                .asString()
                .contains("would be called 'a-b'");
    }

    @Test
    void profilesAndANameChooseServices() {
        ProjectFolder folder = ProjectFolder.of("""
                services:
                  web: {image: a, depends_on: {db: {}, trace: {required: false}}}
                  db: {image: a}
                  trace: {image: a, profiles: [debug]}
                  root: {image: a, profiles: [never], privileged: true}
                """);
        assertThat(folder.stack().workloads()).extracting(Workload::name).containsExactly("db", "web");
        assertThat(folder.stack("debug").workloads()).extracting(Workload::name).containsExactly("db", "trace", "web");
        assertThat(folder.translate(List.of(), "trace").workloads())
                .extracting(Workload::name)
                .containsExactly("trace");
        assertThat(folder.file(".env", "COMPOSE_PROFILES=x, debug").stack().workloads())
                .hasSize(3);
        assertThat(ProjectFolder.of("services: {a: {image: a, depends_on: [b]}, b: {image: a, profiles: [p]}}")
                        .stops())
                .singleElement()
                .asString()
                .endsWith("--profile p");
    }

    @Test
    void healthCannotBeAwaitedWhereItIsNotChecked() {
        assertThat(ProjectFolder.of(
                                "services: {a: {image: a, depends_on: {b: {condition: service_healthy}}}, b: {image: b}}")
                        .stops())
                .singleElement()
                .asString()
                .contains("'b' has no healthcheck");
    }

    @Test
    void aServiceIsRenewedWithThoseThatItRestartsWith() {
        Function<String, String> nonce = image -> ProjectFolder.workload(
                        ProjectFolder.of(
                                        "services: {web: {image: a, depends_on: {db: {restart: true}}}, db: {build: .}}")
                                .file("Dockerfile", "")
                                .stack()
                                .built(workload -> image),
                        "web")
                .spec()
                .restartNonce();
        assertThat(nonce.apply("db:1")).isEqualTo(nonce.apply("db:1")).isNotEqualTo(nonce.apply("db:2"));
    }
}
