// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RulesJson;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RouteStoreTest {
    private static final ZoneSettings ZONE = new ZoneSettings("local-1", "statemesh.localhost", 8443, 8080, "");
    private static final int APPLICATIONS = 100;

    @TempDir
    private Path folder;

    private Path file;
    private Path journal;
    private final LiveRoutes routes = new LiveRoutes();
    private RouteStore store;

    @BeforeEach
    void saveMany() {
        file = folder.resolve("routes.json");
        journal = folder.resolve("routes.json.journal");
        store = new RouteStore(file, routes);
        store.restore();
        List<ApplicationRoutes> all = new ArrayList<>();
        for (int i = 0; i < APPLICATIONS; i++) {
            all.add(application("app-" + i, "/"));
        }
        routes.apply(ZONE, all, List.of());
        store.save();
    }

    @Test
    void savingAChangeWritesTheChangeOnly() throws IOException {
        byte[] before = Files.readAllBytes(file);

        change("app-7", "/new");
        routes.apply(ZONE, List.of(), List.of("default/app-8"));
        store.save();

        assertThat(file).as("the whole is left alone").hasBinaryContent(before);
        assertThat(Files.readString(journal)).doesNotContain("app-9").containsOnlyOnce("\n");
        assertRestored(routes);
    }

    @Test
    void fileFromBeforeAutoscalingOpensAndIsWrittenAsItWas() throws IOException {
        String applications = """
                "applications":[{"project":"p","application":"a","createdMillis":1,"paths":[{"host":"a.z.test","path":"/","exact":false,\
                "port":80,"balancing":"ROUND_ROBIN","endpoints":[]}],"alive":[],"stopped":false}]""";
        Path earlier = Files.writeString(folder.resolve("earlier.json"), "{" + applications + "}");
        LiveRoutes restored = new LiveRoutes();

        new RouteStore(earlier, restored).restore();

        assertThat(new ObjectMapper().writeValueAsString(restored.saved())).contains(applications);
    }

    @Test
    void backendsAndThePublicRuleAreRestored() {
        Handling open = Handling.of(Entrypoint.Protocol.HTTP, null, RulesJson.read("{public: true}"));
        ApplicationRoutes.PathClaim claim = new ApplicationRoutes.PathClaim(
                "a.test", "/", false, 80, Balancing.ROUND_ROBIN, List.of(), null, open, List.of("service/web:80"));
        ApplicationRoutes ingress = new ApplicationRoutes("team", "ingress/front", 1, List.of(claim), List.of());
        LiveRoutes saved = new LiveRoutes();
        saved.apply(null, List.of(ingress), List.of());
        new RouteStore(folder.resolve("public.json"), saved).save();

        LiveRoutes restored = new LiveRoutes();
        new RouteStore(folder.resolve("public.json"), restored).restore();

        assertThat(restored.saved().applications()).containsExactly(ingress);
    }

    @Test
    void changesAreRestoredInTheirOrder() {
        for (String path : List.of("/1", "/2", "/3")) {
            change("app-7", path);
            store.save();
        }

        assertRestored(routes);
    }

    @Test
    void lineThatACrashCutShortIsLostAlone() throws IOException {
        change("app-7", "/new");
        store.save();
        Files.writeString(journal, "{\"zone\":{\"na", StandardOpenOption.APPEND);

        LiveRoutes restarted = new LiveRoutes();
        RouteStore again = new RouteStore(file, restarted);
        again.restore();
        assertThat(wanted(restarted)).isEqualTo(wanted(routes));

        restarted.apply(ZONE, List.of(application("app-9", "/after")), List.of());
        again.save();
        assertThat(journal).as("nothing is written behind half a line").doesNotExist();
        assertRestored(restarted);
    }

    @Test
    void lineWithoutItsEndIsNotWrittenOn() throws IOException {
        change("app-7", "/new");
        store.save();
        Files.writeString(journal, Files.readString(journal).strip());

        LiveRoutes restarted = new LiveRoutes();
        RouteStore again = new RouteStore(file, restarted);
        again.restore();
        restarted.apply(ZONE, List.of(application("app-9", "/after")), List.of());
        again.save();

        assertRestored(restarted);
    }

    @Test
    void journalThatHasGrownLargeIsMadeIntoTheWhole() {
        String longPath = "/" + "x".repeat(1 << 20);
        change("app-7", longPath);
        store.save();
        assertThat(journal).exists();

        change("app-8", "/new");
        store.save();

        assertThat(journal).doesNotExist();
        assertRestored(routes);
    }

    @Test
    void changesThatCouldNotBeWrittenComeWithTheNext() throws IOException {
        Files.createDirectory(journal);
        change("app-7", "/lost");
        store.save();
        assertThat(store.isStale()).isTrue();
        Files.delete(journal);

        change("app-8", "/new");
        store.save();

        assertRestored(routes);
    }

    private void change(String name, String path) {
        routes.apply(ZONE, List.of(application(name, path)), List.of());
    }

    private void assertRestored(LiveRoutes expected) {
        LiveRoutes restarted = new LiveRoutes();
        new RouteStore(file, restarted).restore();
        assertThat(wanted(restarted)).isEqualTo(wanted(expected));
    }

    private static Collection<ApplicationRoutes> wanted(LiveRoutes routes) {
        return routes.saved().applications();
    }

    private static ApplicationRoutes application(String name, String path) {
        List<Endpoint> endpoints = List.of(new Endpoint("10.64.1.2", 80, name + "-1"));
        String host = name + ".local-1.statemesh.localhost";
        return new ApplicationRoutes(
                "default",
                name,
                1,
                List.of(new ApplicationRoutes.PathClaim(host, path, false, 80, Balancing.ROUND_ROBIN, endpoints)),
                endpoints);
    }

    @Test
    void weightsAndDomainsThatAnEarlierReleaseSavedStillOpen(@TempDir Path state) throws IOException {
        Path saved = Files.writeString(state.resolve("routes.json"), """
                {"zone":null,"removed":[],"applications":[{"project":"team","application":"domain/shop.example","createdMillis":1,
                "alive":[],"stopped":false,"aliasOf":"shop","paths":[{"host":"shop.example","path":"/","exact":false,"port":80,
                "balancing":"ROUND_ROBIN","endpoints":[],"handling":{"protocol":"HTTP","branching":{"match":{},"wholePath":true,
                "shares":[{"weight":1,"endpoints":[{"address":"10.0.0.1","port":80,"replica":"web"}]}]}}}]}]}
                """);
        LiveRoutes restored = new LiveRoutes();

        new RouteStore(saved, restored).restore();

        assertThat(restored.get()
                        .table()
                        .find("shop.example")
                        .routes()
                        .getFirst()
                        .nextShare()
                        .endpoints())
                .containsExactly(new Endpoint("10.0.0.1", 80, "web"));
    }
}
