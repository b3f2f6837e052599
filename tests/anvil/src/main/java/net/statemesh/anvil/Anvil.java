// SPDX-License-Identifier: Apache-2.0
package net.statemesh.anvil;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.Json;

/** A running anvil on loopback, which mines only when told to. */
public final class Anvil implements AutoCloseable {
    public static final long CHAIN_ID = 31_337;
    public static final long BLOCK_GAS_LIMIT = 1_000_000_000;
    /** Of foundry's public test mnemonic; anvil signs for it. */
    public static final Address SENDER = Address.ofHex("0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266");

    public static final Word SENDER_BALANCE = Word.ofHex("d3c21bcecceda1000000");

    private static final String BALANCE_ETHER = "1000000";
    private static final Pattern LISTENING = Pattern.compile("Listening on (127\\.0\\.0\\.1:\\d+)");
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(5);

    private final Process process;
    private final URI address;
    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, Long> threadNanos = new HashMap<>();

    /** One JSON-RPC call. */
    public record Call(String method, List<Object> parameters) {}

    private Anvil(Process process, URI address) {
        this.process = process;
        this.address = address;
    }

    /** Starts anvil with the Cancun rules. */
    public static Anvil start(Path cache) throws IOException, InterruptedException {
        return start(cache, Fork.CANCUN);
    }

    /** Starts anvil, which is fetched into {@code cache} if it is not there yet. */
    public static Anvil start(Path cache, Fork fork) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        AnvilInstallation.program(cache).toString(),
                        "--port=0",
                        "--hardfork=" + fork.name().toLowerCase(Locale.ROOT),
                        "--no-mining",
                        "--order=fifo",
                        "--accounts=1",
                        "--balance=" + BALANCE_ETHER,
                        "--chain-id=" + CHAIN_ID,
                        "--gas-limit=" + BLOCK_GAS_LIMIT,
                        "--no-request-size-limit",
                        "--disable-default-create2-deployer",
                        "--disable-console-log")
                .redirectErrorStream(true)
                .start();
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        StringBuilder said = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            Matcher listening = LISTENING.matcher(line);
            if (listening.find()) {
                Thread.ofVirtual().start(() -> drain(output));
                return new Anvil(process, URI.create("http://" + listening.group(1)));
            }
            said.append(line).append('\n');
        }
        process.destroyForcibly();
        throw new IOException("anvil has ended before it listened; it said:\n" + said);
    }

    private static void drain(BufferedReader output) {
        try (output) {
            while (output.readLine() != null) {
                // so that anvil never waits for its reader
            }
        } catch (IOException e) {
            // it has ended
        }
    }

    /** One call's result. */
    public JsonNode call(String method, Object... parameters) throws IOException, InterruptedException {
        return calls(List.of(new Call(method, List.of(parameters)))).getFirst();
    }

    /** The results of calls sent as one batch, in their order. */
    public List<JsonNode> calls(List<Call> calls) throws IOException, InterruptedException {
        ArrayNode batch = Json.array();
        for (int i = 0; i < calls.size(); i++) {
            ObjectNode each = batch.addObject();
            each.put("jsonrpc", "2.0").put("id", i).put("method", calls.get(i).method());
            each.set("params", Json.tree(calls.get(i).parameters()));
        }
        HttpRequest request = HttpRequest.newBuilder(address)
                .timeout(REQUEST_TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(batch)))
                .build();
        JsonNode answer = Json.standard()
                .readTree(http.send(request, HttpResponse.BodyHandlers.ofByteArray())
                        .body());
        JsonNode[] results = new JsonNode[calls.size()];
        for (JsonNode each : answer) {
            int id = each.get("id").asInt();
            if (each.has("error")) {
                throw new IOException(calls.get(id).method() + ": " + each.get("error"));
            }
            results[id] = each.get("result");
        }
        return List.of(results);
    }

    /** A call that gives an account this code. */
    public static Call setCode(Address account, Bytes code) {
        return new Call("anvil_setCode", List.of(account.toString(), code.toString()));
    }

    /** A call that queues a transaction of {@link #SENDER}. */
    public static Call send(long nonce, Address to, Word value, Bytes data, long gas, long gasPrice) {
        Map<String, String> transaction = Map.of(
                "from", SENDER.toString(),
                "to", to.toString(),
                "nonce", "0x" + Long.toHexString(nonce),
                "value", "0x" + value.toBigInteger().toString(16),
                "data", data.toString(),
                "gas", "0x" + Long.toHexString(gas),
                "gasPrice", "0x" + Long.toHexString(gasPrice));
        return new Call("eth_sendTransaction", List.of(transaction));
    }

    /** Mines a block of everything queued and returns it. */
    public JsonNode mine() throws IOException, InterruptedException {
        call("evm_mine");
        return call("eth_getBlockByNumber", "latest", false);
    }

    /** All slots of an account that are not zero, out of a dump of the whole state. */
    public Map<Word, Word> slots(Address account) throws IOException, InterruptedException {
        byte[] zipped = Bytes.ofHex(call("anvil_dumpState").asText()).toArray();
        Map<Word, Word> slots = new HashMap<>();
        try (GZIPInputStream dump = new GZIPInputStream(new ByteArrayInputStream(zipped))) {
            JsonNode accounts = Json.standard().readTree(dump).get("accounts");
            for (Map.Entry<String, JsonNode> slot :
                    accounts.path(account.toString()).path("storage").properties()) {
                Word value = Word.ofHex(slot.getValue().asText());
                if (!value.isZero()) {
                    slots.put(Word.ofHex(slot.getKey()), value);
                }
            }
        }
        return slots;
    }

    /** CPU time that the process has used so far: that of all threads which were there at any call of this method. */
    public long cpuNanos() throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            for (Path thread : threads.toList()) {
                Path schedule = thread.resolve("schedstat");
                if (Files.exists(schedule)) {
                    String nanos = Files.readString(schedule).split(" ", 2)[0];
                    threadNanos.put(thread.getFileName().toString(), Long.valueOf(nanos));
                }
            }
        }
        return threadNanos.values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public void close() {
        http.close();
        process.destroy();
    }
}
