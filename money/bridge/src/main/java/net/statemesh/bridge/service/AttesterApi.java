// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.service;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.attest.Attester;
import net.statemesh.bridge.relay.HttpAttesters;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.evm.type.Bytes;
import net.statemesh.payments.evm.Contract;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;

/** Serves signatures and health, and pays the gas of signed withdrawals. It needs no authentication. */
final class AttesterApi implements SmallHttpServer.Handler {
    private static final String TRANSFERS = "/v1/transfers/";
    /** A signed withdrawal has 524 characters. */
    private static final int MAX_BODY_BYTES = 600;

    private static final int MAX_CONCURRENT_WITHDRAWALS = 4;

    private final Map<Direction, Attester> attesters;
    private final Supplier<List<String>> problems;
    private final Contract minter;
    private final Optional<Transactor> sponsor;
    private final Semaphore withdrawals = new Semaphore(MAX_CONCURRENT_WITHDRAWALS);

    AttesterApi(
            Map<Direction, Attester> attesters,
            Supplier<List<String>> problems,
            Contract minter,
            Optional<Transactor> sponsor) {
        this.attesters = attesters;
        this.problems = problems;
        this.minter = minter;
        this.sponsor = sponsor;
    }

    /** Leaves out the names of the sources, which would tell an attacker what to poison or flood. */
    static String publicReason(RuntimeException failure) {
        return failure instanceof StateMeshException known
                        && !Set.of(ChainClientErrors.NO_CHAIN, ChainClientErrors.REFUSED)
                                .contains(known.code())
                ? known.sentence()
                : "A request to a chain node or to the disk failed. The log has the details.";
    }

    @Override
    public Response handle(HttpExchange exchange) throws IOException {
        try {
            return route(exchange);
        } catch (StateMeshException e) {
            return problem(e.code().kind() == ErrorKind.USER ? 400 : 503, publicReason(e));
        }
    }

    private static Response json(int status, Object body) {
        return Response.json(status, Json.tree(body).toString());
    }

    private static Response problem(int status, String sentence) {
        return json(status, new HttpAttesters.Health(List.of(sentence)));
    }

    private Response route(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        return switch (exchange.getRequestMethod() + " " + path) {
            case "GET /readyz" -> {
                List<String> current = problems.get();
                yield json(current.isEmpty() ? 200 : 503, new HttpAttesters.Health(current));
            }
            case "POST /v1/withdrawals" ->
                withdraw(new String(exchange.getRequestBody().readNBytes(MAX_BODY_BYTES), StandardCharsets.UTF_8));
            case String request
            when request.startsWith("GET " + TRANSFERS) ->
                TransferId.parse(path.substring(TRANSFERS.length()))
                        .flatMap(id -> Optional.ofNullable(attesters.get(id.direction()))
                                .flatMap(attester -> attester.attestation(id.number())))
                        .map(attestation -> json(200, attestation))
                        .orElse(problem(404, "This attester has not signed that transfer."));
            default -> problem(404, "The request is not GET /readyz, GET /v1/transfers/ID or POST /v1/withdrawals.");
        };
    }

    /** Each call burns at least the route's minimum, which bounds what a caller can make the sponsor spend. */
    private Response withdraw(String body) {
        Bytes input = Json.parse("The request", body, Bytes.class);
        if (minter.artifact()
                .abi()
                .arguments("withdrawWithAuthorization", input)
                .isEmpty()) {
            return problem(400, "The request is not a call of withdrawWithAuthorization.");
        }
        if (sponsor.isEmpty() || !withdrawals.tryAcquire()) {
            return problem(503, "This process does not relay, or is busy.");
        }
        try {
            return json(
                    200,
                    sponsor.get()
                            .send(minter.artifact().call(minter.address(), input))
                            .path("transactionHash"));
        } finally {
            withdrawals.release();
        }
    }
}
