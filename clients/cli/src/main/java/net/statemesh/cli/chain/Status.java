// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.client.ChainClient;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code chain status}. */
@Command(mixinStandardHelpOptions = true)
final class Status implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    Status(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ChainClient client = chain.client(session);
        JsonNode status = client.call("statemesh_status");
        ObjectNode document = Json.object().put("rpc", client.url());
        status.properties().forEach(field -> document.set(field.getKey(), field.getValue()));
        if (output.format().isDocument()) {
            session.console().result(Documents.text(document, output.format()));
            return status.path("halted").asBoolean() ? 2 : 0;
        }
        Instant now = Instant.now();
        Facts facts = new Facts(session.console());
        facts.say(
                "Network",
                status.path("network").asText() + " · chain id "
                        + status.path("chainId").asLong());
        facts.say("RPC", client.url());
        if (status.hasNonNull("protocolVersion")) {
            facts.say("Protocol", protocol(status));
        }
        facts.say(
                "Block",
                status.path("block").asLong() + " · "
                        + Ages.of(Duration.between(
                                Instant.ofEpochSecond(
                                        status.path("blockTimeSeconds").asLong()),
                                now))
                        + " ago");
        long epochEnds = status.path("epochStartMillis").asLong()
                + status.path("epochMillis").asLong();
        facts.say(
                "Epoch",
                status.path("epoch").asLong() + " · ends in "
                        + Ages.of(Duration.between(now, Instant.ofEpochMilli(epochEnds))));
        facts.say(
                "Validators",
                status.path("validators").size() + " · this node "
                        + (status.hasNonNull("validator")
                                ? "signs as " + status.get("validator").asText()
                                : "is not a validator"));
        facts.say(
                "Peers",
                status.path("peers").asText() + " · this node is "
                        + status.path("node").asText()
                        + (status.path("node").asText().contains("@") ? "" : ", which does not advertise its address"));
        facts.say("Waiting", status.path("waitingTransactions").asLong() + " transactions");
        if (status.path("behind").asBoolean()) {
            facts.say("Behind", "catching up with other nodes");
        }
        if (status.hasNonNull("disagreement")) {
            facts.say("Refused", status.get("disagreement").asText());
        }
        if (status.hasNonNull("warning")) {
            facts.say("Warning", status.get("warning").asText());
        }
        if (status.hasNonNull("trouble")) {
            facts.say("Trouble", status.get("trouble").asText());
        }
        return status.hasNonNull("trouble") ? 2 : 0;
    }

    private static String protocol(JsonNode status) {
        return "version " + status.path("protocolVersion").asText() + " · this node supports "
                + status.path("supportedProtocolVersion").asText()
                + (status.hasNonNull("upgradeSupportPercent")
                        ? " · " + status.get("upgradeSupportPercent").asText() + "% of the stake signals an upgrade"
                        : "");
    }
}
