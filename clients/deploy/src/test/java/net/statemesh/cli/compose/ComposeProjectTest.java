// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Expected values are what {@code docker compose config} 5.5 prints. */
class ComposeProjectTest {
    @Test
    void commandsAreSplitWithoutAShell() {
        assertThat(web(ProjectFolder.ofWeb("command: a \"b c\" 'd\\e' f\\ g '' \"h\\\"\\n\" $$(i j) *"))
                        .get("command")
                        .texts())
                .containsExactly("a", "b c", "d\\e", "f g", "", "h\"\n", "$(i j)", "*");
        ProjectFolder chained = ProjectFolder.ofWeb("command: migrate 2>log && serve");
        assertThat(web(chained).get("command").texts()).containsExactly("migrate");
        assertThat(chained.notes()).singleElement().asString().contains("it is not run by a shell");
        assertThat(ProjectFolder.ofWeb("command: echo 'open").stops())
                .singleElement()
                .asString()
                .contains("never closed");
    }

    /** kubernetes/kompose#1364, #1289 */
    @Test
    void portsHaveOneFormHoweverTheyAreWritten() {
        Value web = web(ProjectFolder.ofWeb("""
                ports:
                  - 80
                  - 22:22
                  - 8000-8001:90-91
                  - 127.0.0.1::53/udp
                  - "[::1]:1:2"
                  - 9000-9005:99
                  - ${PORT}:${PORT}
                  - {published: 7, target: 8}
                """).file(".env", "PORT=5672"));
        assertThat(fields(web.get("ports"), "host_ip", "published", "target", "protocol"))
                .containsExactly(
                        "||80|tcp",
                        "|22|22|tcp",
                        "|8000|90|tcp",
                        "|8001|91|tcp",
                        "127.0.0.1||53|udp",
                        "::1|1|2|tcp",
                        "|9000-9005|99|tcp",
                        "|5672|5672|tcp",
                        "|7|8|tcp");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "65536", "80:", "http", "1-3:5-6", "9-1", "80/quic", "1-5000"})
    void whatIsNoPortIsRefused(String port) {
        assertThat(ProjectFolder.ofWeb("ports: ['" + port + "']").stops())
                .singleElement()
                .asString()
                .startsWith("compose.yaml:4: services.web.ports[0]: it is '" + port + "'");
    }

    @Test
    void anOverrideMergesByWhatThingsMean() {
        Value web = web(ProjectFolder.ofWeb("""
                command: one two
                environment: [A=1, B=1, C=1]
                ports: ["80:80", "81:81"]
                volumes: ["./a:/a", "./b:/b"]
                healthcheck: {test: old, retries: 2}
                networks: [front]
                user: "1"
                """).override("""
                services:
                  web:
                    command: [three]
                    environment: {B: 2, C: !reset null}
                    ports: ["0.0.0.0:81:81", "82:82"]
                    volumes: ["./c:/a/:ro"]
                    healthcheck: {test: [CMD, new]}
                    networks: {back: {aliases: [www]}}
                    user: !reset
                """));
        assertThat(web.get("command").texts()).containsExactly("three");
        assertThat(web.get("environment").fields()).containsOnlyKeys("A", "B");
        assertThat(web.get("environment", "B").place())
                .hasToString("compose.override.yaml:4: services.web.environment.B");
        assertThat(fields(web.get("ports"), "target")).containsExactly("80", "81", "82");
        assertThat(fields(web.get("volumes"), "source", "target", "read_only"))
                .containsExactly("./c|/a|true", "./b|/b|");
        assertThat(web.get("healthcheck", "test").texts()).containsExactly("CMD", "new");
        assertThat(web.get("healthcheck", "retries").text()).isEqualTo("2");
        assertThat(web.get("networks").fields()).containsOnlyKeys("front", "back");
        assertThat(web.get("user").isGiven()).isFalse();
    }

    /** containers/podman-compose#1313 */
    @Test
    void whatOverridesAListIsInterpolated() {
        Value web =
                web(ProjectFolder.ofWeb("ports: [80]").override("services: {web: {ports: !override ['${PORT:-81}']}}"));
        assertThat(fields(web.get("ports"), "target")).containsExactly("81");
    }

    @Test
    void anchorsMayBeUsedOftenAndOwnKeysCountFirst() {
        String services = IntStream.range(0, 60)
                .mapToObj(i -> "  s" + i + ": {user: '3', <<: [*one, *other]}\n")
                .collect(Collectors.joining());
        Value last = ProjectFolder.of(
                        "x-1: &one {image: a, user: '1'}\nx-2: &other {image: b, restart: always}\nservices:\n"
                                + services)
                .read()
                .get("services", "s59");
        assertThat(Stream.of("image", "user", "restart")
                        .map(key -> last.get(key).text()))
                .containsExactly("a", "3", "always");
    }

    @Test
    void anAnchorInItselfIsRefused() {
        assertThat(ProjectFolder.of("services: &all\n  a: *all\n  b: *all\n").stops())
                .anyMatch(stop -> stop.contains("with its aliases"));
    }

    /** containers/podman-compose#465 */
    @Test
    void servicesExtendAChainInAnotherFileWithItsPaths() {
        ProjectFolder folder = ProjectFolder.of("""
                services:
                  first: {extends: {file: base/all.yaml, service: root}}
                  web:
                    extends: {file: base/all.yaml, service: leaf}
                    environment: {OWN: 1}
                """).file("base/all.yaml", """
                services:
                  root: {image: base:1, env_file: vars}
                  leaf: {extends: root, environment: [LEAF=1, OWN=0]}
                """).file("base/vars", "ROOT=1");
        assertThat(folder.environment()).containsOnly(entry("ROOT", "1"), entry("LEAF", "1"), entry("OWN", "1"));
        assertThat(folder.stack().workloads())
                .extracting(each -> each.spec().containers().getFirst().image())
                .containsExactly("base:1", "base:1");
    }

    @Test
    void includedFilesHaveVariablesOfTheirOwnBelowThoseOfTheProject() {
        ProjectFolder folder = ProjectFolder.of("include: [part/compose.yaml]\nservices: {db: {image: db:1}}")
                .file(".env", "A=top")
                .file("part/.env", "A=part\nB=part")
                .file("part/compose.yaml", "services: {web: {image: web:1, environment: [A, 'C=$B']}}");
        assertThat(folder.environment()).containsOnly(entry("A", "top"), entry("C", "part"));
        assertThat(folder.stack().declared()).containsOnly("web", "db");
    }

    @Test
    void circlesOfFilesAndServicesAreNamed() {
        assertThat(ProjectFolder.of("include: [other.yaml]")
                        .file("other.yaml", "include: [compose.yaml]")
                        .stops())
                .singleElement()
                .asString()
                .startsWith("other.yaml:1: include[0]: files include each other");
        assertThat(ProjectFolder.of("services: {a: {extends: b}, b: {extends: a}}")
                        .stops())
                .isNotEmpty()
                .allMatch(stop -> stop.contains("in a cycle"));
    }

    @Test
    void allMistakesOfFormAreToldAtOnce() {
        assertThat(ProjectFolder.ofWeb(
                                "enviroment: {A: b}\nports: 80\nenvironment:\n  - A: b\nimage: again\nx-mine: [1]")
                        .stops())
                .containsExactly(
                        "compose.yaml:4: services.web.enviroment: this key is not valid here → did you mean 'environment'?",
                        "compose.yaml:5: services.web.ports: it is '80' → the accepted value is a list",
                        "compose.yaml:7: services.web.environment[0]: it is a mapping → the accepted value is a string (quoted, if it contains ': ')",
                        "compose.yaml:8: services.web.image: it is given twice → keep one");
    }

    @Test
    void theNameIsThatOfTheVariableOrTheFileOrTheFolder() {
        assertThat(ProjectFolder.ofWeb("environment: [COMPOSE_PROJECT_NAME]").environment())
                .containsValue("shop");
        assertThat(ProjectFolder.ofWeb("").override("name: My_Shop").stack().name())
                .isEqualTo("my-shop");
        assertThat(ProjectFolder.ofWeb("").override("name: магазин").stops())
                .singleElement()
                .asString()
                .contains("no letter from a to z");
        assertThat(ProjectFolder.ofWeb("")
                        .override("name: a")
                        .file(".env", "COMPOSE_PROJECT_NAME=b")
                        .stack()
                        .name())
                .isEqualTo("b");
    }

    @Test
    void composeFilesAreToldFromManifests() {
        assertThat(ComposeProject.isOne("stack.yaml", "services: {}")).isTrue();
        assertThat(ComposeProject.isOne("a/docker-compose.yml", "service: {}")).isTrue();
        assertThat(ComposeProject.isOne("compose.yaml", "kind: Application")).isFalse();
        assertThat(ComposeProject.isOne("app.yaml", "spec: {}")).isFalse();
    }

    private static Value web(ProjectFolder folder) {
        ComposeProject project = folder.read();
        assertThat(project.findings().list()).noneMatch(Finding::stops);
        return project.get("services", "web");
    }

    private static List<String> fields(Value list, String... names) {
        return list.items().stream()
                .map(item -> Stream.of(names).map(name -> item.get(name).text()).collect(Collectors.joining("|")))
                .toList();
    }
}
