// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import static net.statemesh.bridge.World.POLICY;
import static net.statemesh.bridge.World.ROUTE;
import static net.statemesh.bridge.route.Direction.DEPOSIT;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.bridge.relay.HttpAttesters;
import net.statemesh.bridge.route.Attestation;
import net.statemesh.bridge.route.Policy;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.route.Transfer;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.Json;
import org.junit.jupiter.api.Test;

class HttpAttestersTest {
    @Test
    void aHostileAttesterCanNeitherHoldUpTheOthersNorControlATerminal() throws IOException {
        Attestation signed = World.sign(0, DEPOSIT, new Transfer(0, World.USER.address(), 5, Word.ZERO));
        Set<String> asked = new HashSet<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/operator-0", _ -> {});
        server.createContext("/", http -> {
            try (http) {
                boolean isFirst = asked.add(http.getRequestURI().getPath());
                Object body = isFirst ? new HttpAttesters.Health(List.of("\033[2Jnot yet")) : signed;
                http.sendResponseHeaders(isFirst ? 404 : 200, 0);
                http.getResponseBody().write(Json.tree(body).toString().getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
        List<Policy.Member> members = POLICY.attesters().stream()
                .map(member -> new Policy.Member(member.operator(), member.address(), url + member.operator()))
                .toList();
        Policy policy = new Policy(members, 4, POLICY.guardians(), POLICY.limits());
        try (HttpAttesters attesters = new HttpAttesters(
                new Route(ROUTE.version(), ROUTE.home(), ROUTE.foreign(), ROUTE.payments(), policy))) {
            assertThat(attesters.problems(members.getLast())).containsExactly("?[2Jnot yet");
            List<Attestation> collected = new ArrayList<>();
            attesters.collect(new TransferId(DEPOSIT, 0), each -> collected.add(each) && collected.size() == 4);
            assertThat(collected).hasSize(4);
        } finally {
            server.stop(0);
        }
    }
}
