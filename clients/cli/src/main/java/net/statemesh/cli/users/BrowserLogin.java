// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.ConsoleClient;
import net.statemesh.cli.access.LoginRequest;
import net.statemesh.cli.access.Secrets;
import net.statemesh.cli.output.Ages;

/** Gets credentials from a zone's console, once the user has approved the request there. The browser may be on another machine. */
record BrowserLogin(Session session, ConsoleClient console) {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int VERIFIER_BYTES = 32;

    /** Accepts a link into the console, and a host name without a scheme. Empty for anything else, which may be misplaced credentials. */
    static Optional<URI> consoleUrl(String argument) {
        Matcher url = Pattern.compile(
                        "(?:https://)?((?:[a-z0-9-]{1,63}\\.)+[a-z][a-z0-9-]{0,62}(?::[1-9]\\d{0,4})?)(?:/.*)?")
                .matcher(argument);
        return url.matches()
                ? Optional.of(URI.create("https://" + url.group(1)))
                        .filter(found -> found.getHost() != null && found.getPort() <= 0xffff)
                : Optional.empty();
    }

    UserCredentials await(Browser browser, Duration timeout) throws InterruptedException {
        String verifier = Secrets.random(VERIFIER_BYTES);
        LoginRequest request = LoginRequest.ofVerifier(verifier);
        ObjectNode proof = JsonNodeFactory.instance.objectNode().put("verifier", verifier);
        // The first request finds a wrong address or certificate before the user is sent anywhere.
        JsonNode granted = console.call("POST", "/api/cli/redeem", null, proof);
        String page = console.url() + "/#/cli?request=" + request.id();
        session.environment()
                .err()
                .println("Open this page, sign in, and enter the code " + request.code() + ":\n\n  " + page + "\n");
        session.environment().err().flush();
        browser.open(session, page);
        for (long deadline = System.nanoTime() + timeout.toNanos(); !granted.has("bearer"); granted = poll(proof)) {
            if (System.nanoTime() - deadline > 0) {
                throw LoginErrors.error(
                        LoginErrors.NOT_APPROVED,
                        "The login was not approved within " + Ages.of(timeout) + ".",
                        "statemesh login " + console.url());
            }
            Thread.sleep(POLL);
        }
        return credentials(granted);
    }

    /** A console that restarts meanwhile does not end the login. */
    private JsonNode poll(JsonNode proof) {
        try {
            return console.call("POST", "/api/cli/redeem", null, proof);
        } catch (StateMeshException e) {
            if (e.code().kind() != ErrorKind.PLATFORM) {
                throw e;
            }
            return JsonNodeFactory.instance.missingNode();
        }
    }

    /** A zone that names no API server is reached through the console. */
    private UserCredentials credentials(JsonNode granted) {
        String publicAuthority = console.authorityPem().orElse(null);
        boolean direct = granted.has("server");
        UserCredentials credentials = new UserCredentials(
                granted.path("name").asText(),
                granted.path("zone").asText(),
                URI.create(direct ? granted.get("server").asText() : console.url() + ConsoleNames.KUBERNETES_PATH),
                direct ? granted.path("authority").textValue() : publicAuthority,
                null,
                publicAuthority,
                granted.path("expires").asText(),
                granted.path("bearer").asText());
        // Reading checks the names, which become part of a path.
        return UserCredentials.read(credentials.text());
    }
}
