// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.bridge.attest.Attester;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Sending;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.bridge.service.AttesterConfig;
import net.statemesh.bridge.service.AttesterProcess;
import net.statemesh.bridge.service.DevCommittee;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Transactor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills a real process, whose signature every transfer needs and which is the only relayer, after a random number of its requests. */
@Tag("acceptance")
class KillTest {
    private static final int KILLS = Integer.getInteger("statemesh.kills", 100);
    private static final int MAX_REQUESTS = 90;

    private final Semaphore requests = new Semaphore(0);

    @TempDir
    Path folder;

    /** The process that is killed. */
    static final class Victim {
        private Victim() {}

        public static void main(String[] arguments) throws IOException {
            try (AttesterProcess _ = AttesterProcess.start(Json.read(Path.of(arguments[0]), AttesterConfig.class))) {
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void everyTransferCompletesExactlyOnce() throws Exception {
        MemoryChain home = new MemoryChain(7, 1_800_000_000);
        MemoryChain foreign = new MemoryChain(1, 1_800_000_000);
        DevCommittee committee = new DevCommittee(folder, FreePorts.several(DevCommittee.SIZE));
        Bridge bridge = new Bridge(
                World.deploy(new Chain(home), new Chain(foreign), committee.policy()),
                new Chain(home),
                new Chain(foreign));
        Json.write(folder.resolve("route.json"), bridge.route());
        Sending user = new Sending(bridge, World.USER);
        Address payee = World.GUARDIAN.address();
        try (Parts parts = new Parts()) {
            for (int i = 1; i < 4; i++) {
                serveOnDemand(
                        parts,
                        bridge,
                        committee.ports().get(i),
                        KeyFile.read(folder.resolve("attester-" + (i + 1) + ".key")));
            }
            String key = folder.resolve("attester-1.key").toString();
            Json.write(
                    folder.resolve("config.json"),
                    new AttesterConfig(
                            folder.resolve("route.json").toString(),
                            folder.resolve("data").toString(),
                            "127.0.0.1:" + committee.ports().getFirst(),
                            counted(parts, home),
                            counted(parts, foreign),
                            Map.of(
                                    AttesterConfig.ATTESTER,
                                    key,
                                    AttesterConfig.DEPOSIT_RELAYER,
                                    key,
                                    AttesterConfig.WITHDRAWAL_RELAYER,
                                    key)));
            user.deposit(World.USER.address(), 1_000, Word.ZERO);
            runUntil(() -> bridge.minter().nextIncomplete(0) == 1, false);

            SplittableRandom random = new SplittableRandom(1);
            for (int kill = 1; kill <= KILLS; kill++) {
                user.deposit(World.USER.address(), 7, Word.ZERO);
                Transactor.shared(bridge.home(), World.USER).send(user.withdrawal(payee, 3, Word.of(kill)));
                AtomicInteger left = new AtomicInteger(random.nextInt(1, MAX_REQUESTS));
                runUntil(() -> left.decrementAndGet() == 0, true);
                System.out.println("kill " + kill + ": " + bridge.minter().nextIncomplete(0) + " deposits and "
                        + bridge.vault().nextIncomplete(0) + " withdrawals are paid");
            }
            runUntil(
                    () -> {
                        home.advance(1);
                        foreign.advance(1);
                        return bridge.minter().nextIncomplete(0) == KILLS + 1
                                && bridge.vault().nextIncomplete(0) == KILLS;
                    },
                    true);
        }
        assertThat(World.micros(bridge.vault().token().balance(payee))).isEqualTo(3 * KILLS);
        assertThat(bridge.minter().token().balance(World.USER.address()).longValue())
                .isEqualTo(1_000 + 4 * KILLS)
                .isEqualTo(World.micros(
                        bridge.vault().token().balance(bridge.route().foreign().gateway())));
    }

    /** A run that is not killed writes an AOT cache, which makes the later starts cheap. */
    private void runUntil(BooleanSupplier isDone, boolean kill) throws IOException, InterruptedException {
        requests.drainPermits();
        Path log = folder.resolve("victim.log");
        Process victim = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + folder,
                        (kill ? "-XX:AOTCache=" : "-XX:AOTCacheOutput=") + folder.resolve("victim.aot"),
                        "-cp",
                        jars(),
                        Victim.class.getName(),
                        folder.resolve("config.json").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            do {
                if (!requests.tryAcquire(5, TimeUnit.MINUTES)) {
                    throw new AssertionError("The process makes no requests: " + Files.readString(log));
                }
            } while (!isDone.getAsBoolean());
            if (!kill) {
                victim.getOutputStream().close();
                victim.waitFor();
            }
        } finally {
            victim.destroyForcibly().waitFor();
        }
    }

    /** An AOT cache accepts no folders on the class path. */
    private String jars() {
        return Stream.of(System.getProperty("java.class.path").split(":"))
                .map(Path::of)
                .filter(Files::exists)
                .map(entry -> {
                    Path jar = Files.isDirectory(entry) ? folder.resolve(entry.hashCode() + ".jar") : entry;
                    if (Files.notExists(jar)) {
                        assertThat(ToolProvider.findFirst("jar")
                                        .orElseThrow()
                                        .run(
                                                System.out,
                                                System.err,
                                                "c0f",
                                                jar.toString(),
                                                "-C",
                                                entry.toString(),
                                                "."))
                                .isZero();
                    }
                    return jar.toString();
                })
                .collect(Collectors.joining(":"));
    }

    private AttesterConfig.Sources counted(Parts parts, MemoryChain chain) throws IOException {
        HttpServer server = chain.serve(requests::release);
        parts.<AutoCloseable>keep(() -> server.stop(0));
        return new AttesterConfig.Sources(
                List.of("http://127.0.0.1:" + server.getAddress().getPort()), 1_000, 10_000);
    }

    /** A surviving attester, which reads the chains only when it is asked. */
    private static void serveOnDemand(Parts parts, Bridge bridge, int port, SigningKey key) throws IOException {
        Map<Direction, Attester> attesters = new HashMap<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", http -> {
            try (http) {
                TransferId id = TransferId.parse(http.getRequestURI().getPath().replace("/v1/transfers/", ""))
                        .orElseThrow();
                Attester attester = attesters.computeIfAbsent(
                        id.direction(),
                        direction -> new Attester(
                                bridge.route(),
                                direction,
                                List.of(bridge.source(direction).chain()),
                                new MemoryStore(),
                                key,
                                1_000));
                attester.catchUp();
                http.sendResponseHeaders(200, 0);
                http.getResponseBody()
                        .write(Json.tree(attester.attestation(id.number()).orElseThrow())
                                .toString()
                                .getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        parts.<AutoCloseable>keep(() -> server.stop(0));
    }
}
