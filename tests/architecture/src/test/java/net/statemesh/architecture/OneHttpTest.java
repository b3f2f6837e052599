// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.net.URL;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.machine.HttpCall;
import org.junit.jupiter.api.Test;

/** The JDK's HTTP server and its two HTTP clients are each set up in one class. */
class OneHttpTest {
    /** These test tools are never shipped, and must not depend on the code that they measure. */
    private static final String[] TOOLS = {"net.statemesh.anvil..", "net.statemesh.bench..", "net.statemesh.load.."};

    /** The ACME library sends the requests itself, with a JDK client that may use HTTP/2. */
    private static final String ACME = "net.statemesh.zone.certificate.Accounts";

    private static final Pattern SERVER_LIMIT = Pattern.compile("(\"|-D)(sun\\.net|jdk)\\.httpserver\\.");

    @Test
    void serversAreCreatedBySmallHttpServer() {
        onlyThese(Set.of(SmallHttpServer.Builder.class.getName()), HttpServer.class, "create");
    }

    @Test
    void clientsAreCreatedByBoundedHttpClient() {
        onlyThese(Set.of(BoundedHttpClient.class.getName(), ACME), HttpClient.class, "newBuilder|newHttpClient");
    }

    @Test
    void deadlinesAreEnforcedByBoundedHttpClient() {
        onlyThese(Set.of(BoundedHttpClient.class.getName()), HttpClient.class, "sendAsync");
    }

    @Test
    void connectionsAreOpenedByHttpCall() {
        onlyThese(Set.of(HttpCall.class.getName()), URL.class, "openConnection|openStream|getContent");
    }

    /** Such a property applies to all servers of a process, whichever component sets it. */
    @Test
    void serverLimitsAreSetBySmallHttpServer() throws IOException {
        List<Path> files = new ArrayList<>();
        Rooms.all().values().forEach(module -> files.addAll(Rooms.sources(module)));
        try (Stream<Path> options = Files.list(Rooms.ROOT.resolve("product/launcher/src/main/product/jvm"))) {
            options.forEach(files::add);
        }
        List<String> setters = new ArrayList<>();
        for (Path file : files) {
            if (SERVER_LIMIT.matcher(Files.readString(file)).find()) {
                setters.add(file.getFileName().toString());
            }
        }

        assertThat(setters).containsExactly("SmallHttpServer.java");
    }

    private static void onlyThese(Set<String> callers, Class<?> owner, String methods) {
        DescribedPredicate<JavaAccess<?>> use = targetOwner(assignableTo(owner)).and(target(nameMatching(methods)));
        noClasses()
                .that()
                .resideOutsideOfPackages(TOOLS)
                .and(DescribedPredicate.describe(
                        "are not " + callers, (JavaClass type) -> !callers.contains(type.getName())))
                .should()
                .accessTargetWhere(use)
                .check(Rooms.CLASSES);
    }
}
