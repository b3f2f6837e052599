// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static net.statemesh.objects.TestServer.BUCKET;
import static net.statemesh.objects.TestServer.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.machine.Parts;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.protocol.Percent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server on a disk that is full or has failed, and at the limit of its memory. */
@Tag("acceptance")
@Timeout(600)
class ExhaustionTest {
    @TempDir
    private Path folder;

    private static Request request(ServerProcess server, String method, String rest) {
        return new Request(server.address, Instant.now(), method, "/photos" + rest).as(TestServer.ADMIN);
    }

    private ServerProcess process(Path data) throws IOException {
        Files.write(
                folder.resolve("declaration"),
                TestServer.declaration(1, List.of(), Declaration.Bucket.named(BUCKET))
                        .toJson());
        return new ServerProcess(data, folder);
    }

    @ParameterizedTest
    @ValueSource(ints = {60_000, 2_000_000})
    void fullDiskRefusesWritesUntilItHasSpaceAgain(int size) throws IOException {
        try (LoopDisk disk = new LoopDisk(folder, 320);
                TestServer s3 = new TestServer(disk.root)) {
            disk.fill(s3.server().status().freeBytes() - (12 << 20));
            IntFunction<Response> put = number ->
                    s3.to("PUT", "/" + number).body(bytes(number, size)).send();

            int stored = IntStream.range(0, 1000)
                    .filter(number -> put.apply(number).status() != 200)
                    .findFirst()
                    .orElseThrow();
            assertThat(put.apply(stored).outcome()).isEqualTo("503 InsufficientStorage");
            assertThat(s3.server().status().wantedBytes()).isGreaterThanOrEqualTo(size);
            assertThat(s3.usage().objects()).isEqualTo(stored);
            assertThat(s3.to("GET", "/0").send().body()).isEqualTo(bytes(0, size));

            IntStream.range(0, stored / 4 + 1)
                    .forEach(number -> s3.to("DELETE", "/" + number).send().succeeded());
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> s3.server().status().freeBytes() > size + 4096);
            put.apply(0).succeeded();

            disk.growTo(480);
            assertThat(s3.server().status().freeBytes()).isGreaterThan(128 << 20);
        }
    }

    /** Something else has used the reserve, so the database itself runs out of space. */
    @Test
    void databaseSurvivesADiskWithoutAnySpace() throws IOException {
        try (LoopDisk disk = new LoopDisk(folder, 320);
                TestServer s3 = new TestServer(disk.root)) {
            s3.put("a", "kept");
            Path filler = disk.fill(Long.MAX_VALUE);

            assertThat(Stream.generate(() -> s3.to("POST", "/b?uploads").send().outcome())
                            .limit(1000)
                            .filter(outcome -> !outcome.equals("200"))
                            .findFirst())
                    .hasValue("503 InsufficientStorage");
            assertThat(s3.get("a")).isEqualTo("kept");

            Files.delete(filler);
            await().until(() -> s3.server().status().freeBytes() > 0);
            s3.put("b", "text");
        }
    }

    /** A fenced volume fails like this. The pod must restart, and not go on serving what it has in its cache. */
    @Test
    void processExitsAfterAnIoError() throws Exception {
        try (LoopDisk disk = new LoopDisk(folder, 320);
                ServerProcess server = process(disk.root)) {
            request(server, "PUT", "/a").body("text").send().succeeded();

            disk.cutPower();

            assertThat(request(server, "DELETE", "/a").send().status()).isIn(0, 503);
            assertThat(server.process.waitFor()).isNotZero();
        }
    }

    /** Each character of these keys grows to five in a listing, and one of them makes Java store the whole document in UTF-16. */
    @Test
    void largestListingsAndBatchesFitIntoTheHeap() throws Exception {
        List<String> keys = IntStream.range(0, 1000)
                .mapToObj(number -> "\u20ac" + number + "&".repeat(1010))
                .toList();
        String batch = keys.stream()
                .map(key -> "<Object><Key>x" + key.substring(0, 780).replace("&", "&amp;") + "</Key></Object>")
                .collect(Collectors.joining("", "<Delete>", "</Delete>"));
        try (ServerProcess server = process(folder.resolve("store"));
                ExecutorService threads = Executors.newFixedThreadPool(16)) {
            keys.forEach(key ->
                    request(server, "PUT", "/" + Percent.encode(key)).send().succeeded());

            for (Request large : List.of(
                    request(server, "GET", "?versions"),
                    request(server, "POST", "?delete").body(batch),
                    request(server, "POST", "?delete")
                            .body("<Delete><!--" + "x".repeat(4_000_000)
                                    + "--><Object><Key>a</Key></Object></Delete>"))) {
                List<Future<Integer>> responses = threads.invokeAll(Collections.<Callable<Integer>>nCopies(
                        16, () -> large.send().status()));
                assertThat(responses)
                        .extracting(Future::resultNow)
                        .contains(200)
                        .isSubsetOf(200, 503);
            }
            assertThat(server.process.isAlive()).isTrue();
        }
    }

    @Test
    void uploadsOnAllConnectionsFitIntoTheHeap() throws IOException {
        byte[] content = bytes(1, 65_536);
        try (ServerProcess server = process(folder.resolve("store"));
                Parts open = new Parts()) {
            String wire = request(server, "PUT", "/a").body(content).wire();
            List<Socket> sockets = new ArrayList<>();
            while (sockets.size() < 500) {
                Socket socket = open.keep(new Socket(server.address.getAddress(), server.address.getPort()));
                socket.getOutputStream()
                        .write(wire.substring(0, wire.length() - 1).getBytes(ISO_8859_1));
                sockets.add(socket);
            }
            request(server, "GET", "").send().succeeded();

            for (Socket socket : sockets) {
                socket.getOutputStream().write(content[content.length - 1]);
            }
            for (Socket socket : sockets) {
                assertThat(socket.getInputStream().readNBytes(12))
                        .asString(UTF_8)
                        .isEqualTo("HTTP/1.1 200");
            }
        }
    }
}
