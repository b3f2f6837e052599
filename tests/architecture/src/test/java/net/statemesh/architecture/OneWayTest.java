// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.syntax.elements.ClassesShould;
import java.io.IOException;
import java.lang.foreign.Linker;
import java.net.URL;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import net.statemesh.client.Submission;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.images.RegistryStorage;
import net.statemesh.launcher.process.DetachedProcess;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.machine.HttpCall;
import net.statemesh.node.logs.LogRotation;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Each concept that is easy to get wrong has one implementation. */
class OneWayTest {
    private static final String MACHINE = "net.statemesh.machine";

    /** The module {@code machine} replaces files and runs programs. */
    @Nested
    class FilesAndPrograms {
        /** These move folders, links or files that others wrote. */
        private static final Set<String> MOVERS = Set.of(
                LogRotation.class.getName(),
                RegistryStorage.class.getName(),
                "net.statemesh.builder.rootfs.Copier",
                "net.statemesh.databases.postgres.Volume",
                "net.statemesh.node.volume.PublishedFiles",
                "net.statemesh.cluster.upstream.UpstreamInstaller",
                "net.statemesh.launcher.control.UnpackedBackup");

        /** What they start outlives the call, or streams its output to the user. */
        private static final Set<String> STARTERS = Set.of(
                DetachedProcess.class.getName(),
                "net.statemesh.anvil.Anvil",
                "net.statemesh.cli.users.Browser",
                "net.statemesh.databases.postgres.Server",
                "net.statemesh.databases.redis.RedisEngine",
                "net.statemesh.files.Mount",
                "net.statemesh.files.database.PrivateDatabase",
                "net.statemesh.machines.runner.Guest",
                "net.statemesh.launcher.command.DevNodeExec",
                "net.statemesh.launcher.power.NamespaceMachine");

        @Test
        void filesAreReplacedByAtomicFile() {
            nobodyBut(MOVERS)
                    .accessField(StandardCopyOption.class, "ATOMIC_MOVE")
                    .check(Rooms.CLASSES);
        }

        @Test
        void programsAreRunBySystemProgram() {
            nobodyBut(STARTERS).callMethod(ProcessBuilder.class, "start").check(Rooms.CLASSES);
        }
    }

    /** The JDK's HTTP server and its two HTTP clients are each set up in one class. */
    @Nested
    class Http {
        /** These test tools are never shipped, and must not depend on the code that they measure. */
        private static final String[] TOOLS = {"net.statemesh.anvil..", "net.statemesh.bench..", "net.statemesh.load.."
        };

        /** The ACME library sends the requests itself, with a JDK client that may use HTTP/2. */
        private static final String ACME = "net.statemesh.zone.certificate.Accounts";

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

            assertThat(filesWith("(\"|-D)(sun\\.net|jdk)\\.httpserver\\.", files))
                    .containsExactly("daemon/SmallHttpServer");
        }

        private static void onlyThese(Set<String> callers, Class<?> owner, String methods) {
            DescribedPredicate<JavaAccess<?>> use =
                    targetOwner(assignableTo(owner)).and(target(nameMatching(methods)));
            noClasses()
                    .that()
                    .resideOutsideOfPackages(TOOLS)
                    .and(areNot(callers))
                    .should()
                    .accessTargetWhere(use)
                    .check(Rooms.CLASSES);
        }
    }

    /** TLS contexts and the definitions of FUSE have one implementation, in the module {@code machine}. */
    @Nested
    class TlsAndFuse {
        /** The load generator shares no code with the product that it measures. */
        private static final Set<String> CONTEXT_BUILDERS = Set.of("net.statemesh.load.SteadyRequests");

        /** The first pins the zone key. The second checks the peer's name after the CA. */
        private static final Set<String> PEER_CHECKS =
                Set.of("net.statemesh.mesh.distribution.ZoneTls$Pinned", "net.statemesh.storage.wire.Credentials$1");

        /** Netty's contexts are a different type, which its own builders create. */
        @Test
        void contextsAndKeyStoresAreCreatedByTls() {
            nobodyBut(CONTEXT_BUILDERS)
                    .callMethodWhere(target(name("getInstance"))
                            .and(target(owner(belongToAnyOf(
                                    SSLContext.class,
                                    KeyStore.class,
                                    KeyManagerFactory.class,
                                    TrustManagerFactory.class)))))
                    .check(Rooms.CLASSES);
        }

        @Test
        void keyAndTrustManagersComeFromTls() {
            nobodyBut(PEER_CHECKS)
                    .beAssignableTo(TrustManager.class)
                    .orShould()
                    .beAssignableTo(KeyManager.class)
                    .check(Rooms.CLASSES);
        }

        @Test
        void storageLinksFunctionsWithCLibrary() {
            noClasses()
                    .that()
                    .resideInAnyPackage("net.statemesh.storage..", "net.statemesh.files..")
                    .should()
                    .callMethod(Linker.class, "nativeLinker")
                    .check(Rooms.CLASSES);
        }

        /** The compiler inlines constants, so this rule looks for the names that every FUSE server needs. */
        @Test
        void opcodesAreDefinedByFuse() {
            noFields()
                    .that()
                    .areDeclaredInClassesThat()
                    .resideOutsideOfPackage(MACHINE)
                    .should()
                    .haveNameMatching("(FUSE_)?(GETATTR|BATCH_FORGET)")
                    .check(Rooms.CLASSES);
        }
    }

    /** Clients of a chain build transactions, encode calls and filter JSON-RPC methods in one place each. */
    @Nested
    class Transactions {
        /** A chain node builds its own transactions from its state, without JSON-RPC. */
        @Test
        void transactionsAreBuiltBySubmission() {
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            "net.statemesh.evm..", "net.statemesh.ledger..", "net.statemesh.validator..")
                    .and()
                    .doNotBelongToAnyOf(Submission.class)
                    .should()
                    .dependOnClassesThat()
                    .belongToAnyOf(TransactionDraft.class)
                    .check(Rooms.CLASSES);
        }

        @Test
        void contractCallsAreEncodedByAbi() {
            noClasses()
                    .that()
                    .resideOutsideOfPackage("net.statemesh.contracts")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("com.esaulpaugh.headlong..")
                    .check(Rooms.CLASSES);
        }

        /** Another fee policy or method list would name these methods. {@code Chain} reports a lost response as unconfirmed. */
        @Test
        void feesAndProxiedMethodsAreChosenInOnePlace() throws IOException {
            List<Path> files = shippedSources().stream()
                    .filter(file -> !file.startsWith(Rooms.ROOT.resolve("chain/validator")))
                    .toList();

            assertThat(filesWith("\"eth_(estimateGas|gasPrice|sendRawTransaction)\"", files))
                    .containsExactlyInAnyOrder("client/Submission", "client/RpcFilter", "payments/evm/Chain");
        }
    }

    /** Retries, backoffs and work queues have one implementation each, in {@code foundation/daemon}. */
    @Nested
    class Retries {
        /** These carry state from one attempt to the next, translate the last failure, or lie below that module. */
        private static final Set<String> OWN_ATTEMPTS = Set.of(
                "files/client/Committer",
                "images/RegistryExchange",
                "kube/embedded/crud/Updater",
                "kube/embedded/view/ViewWrites",
                "machine/FreePorts");

        /** These poll or reconnect, so they also pause when nothing was thrown, or never give up. */
        private static final Set<String> POLLERS = Set.of(
                "cli/application/LogFollower",
                "cli/bridge/TransferCommand",
                "cli/client/ObjectStates",
                "cli/url/FirstAnswer",
                "files/MountDaemon",
                "files/client/ServiceLink",
                "payments/evm/Chain");

        /** These wake a single loop with a semaphore. New controllers use a work queue. */
        private static final Set<String> SIGNALLERS = Set.of(
                "databases/Agent",
                "ingress/route/Demands",
                "mesh/Checkpoint",
                "mesh/Reconciler",
                "node/RuntimeWatch",
                "node/dns/KnownNames",
                "node/pod/Fence",
                "node/pod/KubeletFence",
                "node/wall/IsolationGuard",
                "node/wall/NodePorts",
                "node/wall/PodDatapath",
                "storage/StorageService",
                "zone/autoscale/AutoscaleController");

        @Test
        void attemptsAreCountedByRetry() throws IOException {
            assertThat(sourcesWith("for \\(int (attempts?|failures) = \\d; ;", OWN_ATTEMPTS))
                    .containsExactly("daemon/Retry");
        }

        @Test
        void onlyPollersSleepForABackoffThemselves() throws IOException {
            assertThat(sourcesWith("(sleep|parkNanos)\\([^;]*\\.after\\(", POLLERS))
                    .isEmpty();
        }

        /** SystemProgram lies below the module of Backoff, the pauses of Renewal grow fourfold, and AlertTiming retries nothing. */
        @Test
        void pausesAreDoubledByBackoff() throws IOException {
            String pause = "(?i:pause|delay|backoff)\\w*";
            assertThat(sourcesWith(
                            "\\b2 \\* " + pause + "|" + pause + " (\\*=? 2\\b|<<)|multipliedBy\\(1L <<",
                            Set.of(
                                    "machine/SystemProgram",
                                    "zone/plan/certificate/Renewal",
                                    "launcher/prometheus/AlertTiming")))
                    .containsExactly("daemon/Backoff");
        }

        @Test
        void changesAreCoalescedByWorkQueue() throws IOException {
            assertThat(sourcesWith("\\.drainPermits\\(", SIGNALLERS)).isEmpty();
        }
    }

    /** Selectors, file locks, step reports and listen addresses each have one implementation. */
    @Nested
    class SmallConcepts {
        /** {@code Scopes} evaluates the scopes of a quota, for which an empty priority class is a value. */
        @Test
        void selectorsAreEvaluatedByLabelMatcher() throws IOException {
            assertThat(sourcesWith("case \"(NotIn|DoesNotExist)\" ->[^;\"]*(null|contains|isEmpty)"))
                    .containsExactlyInAnyOrder("machine/LabelMatcher", "kube/embedded/quota/Scopes");
        }

        /** The other two lock the data file that they write, which must not be opened twice. */
        @Test
        void filesAreLockedByLockFile() throws IOException {
            assertThat(sourcesWith("channels\\.FileLock;|(FileChannel|getChannel\\(\\))(?s:.*)\\.tryLock\\(\\)"))
                    .containsExactlyInAnyOrder(
                            "machine/LockFile", "tower/TowerFolder", "bridge/attest/FileTransferStore");
        }

        @Test
        void stepsAreFormattedByStepReporter() throws IOException {
            assertThat(sourcesWith("\"  … \"?( \\+ line\\(|%)|\"%-\\d+s %s\"\\.formatted\\(step"))
                    .isEmpty();
        }

        @Test
        void listenAddressesHaveOneParser() throws IOException {
            assertThat(sourcesWith("(class|record) ListenAddress\\b")).hasSize(1);
        }

        /** Nodes read the slices in {@code ZonePods}. */
        @Test
        void podGroupsAreWrittenOnlyByTheMaster() throws IOException {
            assertThat(sourcesWith("= \"pod-groups\";"))
                    .containsExactlyInAnyOrder("zone/podgroup/PodGroupSlices", "node/wall/ZonePods");
        }
    }

    private static ClassesShould nobodyBut(Set<String> exceptions) {
        return noClasses()
                .that()
                .resideOutsideOfPackage(MACHINE)
                .and(areNot(exceptions))
                .should();
    }

    private static DescribedPredicate<JavaClass> areNot(Set<String> names) {
        return DescribedPredicate.describe("are not " + names, type -> !names.contains(type.getName()));
    }

    private static List<Path> shippedSources() {
        return Rooms.all().values().stream()
                .filter(module -> !module.startsWith(Rooms.ROOT.resolve("tests")))
                .flatMap(module -> Rooms.sources(module).stream())
                .toList();
    }

    private static List<String> sourcesWith(String regex) throws IOException {
        return filesWith(regex, shippedSources());
    }

    private static List<String> sourcesWith(String regex, Set<String> exceptions) throws IOException {
        return sourcesWith(regex).stream()
                .filter(name -> !exceptions.contains(name))
                .toList();
    }

    /** Searches text, because ArchUnit sees no literals, loops or arithmetic. It names a Java file by its path below net/statemesh. */
    private static List<String> filesWith(String regex, List<Path> files) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> names = new ArrayList<>();
        for (Path file : files) {
            if (pattern.matcher(Files.readString(file)).find()) {
                names.add(file.toString().replaceAll("^.*/java/net/statemesh/|\\.java$", ""));
            }
        }
        return names;
    }
}
