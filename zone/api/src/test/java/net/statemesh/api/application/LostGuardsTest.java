// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.route.RulesJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostGuardsTest {
    /** {@code !} marks a guarded path, and {@code =} an exact one. */
    @ParameterizedTest
    @CsvSource({
        "/!, /, /",
        "/ /admin!, /, /admin",
        "/ /admin!, / /admin=!, /admin",
        "/!, /! /health, ''",
        "/ /admin!, / /admin!, ''",
        "/ /admin!, /!, ''",
        "/! /health, /! /health, ''",
        "/adm /admin!, /adm, ''",
        "/, /!, ''"
    })
    void pathIsLostOnlyIfItIsServedWithoutItsGuard(String before, String after, String lost) {
        assertThat(String.join(" ", LostGuards.between(entrypoints(before), entrypoints(after))))
                .isEqualTo(lost);
    }

    @Test
    void oneGuardDoesNotMakeUpForAnother() {
        Entrypoint listed = Entrypoint.toPort(80).withRules(RulesJson.read("{allowFrom: ['192.0.2.0/24']}"));
        Entrypoint both = listed.withRules(RulesJson.read("{allowFrom: ['192.0.2.0/24'], basicAuth: ['ann:x']}"));

        assertThat(LostGuards.between(List.of(both), List.of(listed))).containsExactly("/");
        assertThat(LostGuards.between(List.of(listed), List.of(both))).isEmpty();
    }

    @Test
    void aDeeperPathLosesTheGuardIfItIsPublicOrLeadsToAnotherPort() {
        Entrypoint root = entrypoints("/!").getFirst();
        Entrypoint health = new Entrypoint(null, "/health", Entrypoint.PathType.PREFIX, 80);

        for (Entrypoint open : List.of(health.withPort(81), health.withRules(RulesJson.read("{public: true}")))) {
            assertThat(LostGuards.between(List.of(root), List.of(root, open))).containsExactly("/health");
        }
    }

    @Test
    void anotherHostLosesTheGuardThatItInherited() {
        Entrypoint other = new Entrypoint("b.test", "/", Entrypoint.PathType.PREFIX, 80);
        Entrypoint admin = entrypoints("/admin!").getFirst();

        assertThat(LostGuards.between(List.of(admin), List.of(admin, other))).isEmpty();
        assertThat(LostGuards.between(List.of(admin, other), List.of(other))).containsExactly("b.test/admin");
        assertThat(LostGuards.between(entrypoints("/!"), List.of(other))).containsExactly("b.test/");
    }

    private static List<Entrypoint> entrypoints(String paths) {
        return Stream.of(paths.split(" "))
                .map(path -> new Entrypoint(
                                null,
                                path.replaceAll("[!=]", ""),
                                path.contains("=") ? Entrypoint.PathType.EXACT : Entrypoint.PathType.PREFIX,
                                80)
                        .withRules(RulesJson.read(
                                path.contains("!") ? "{allowFrom: ['192.0.2.0/24']}" : "{allowFrom: []}")))
                .toList();
    }
}
