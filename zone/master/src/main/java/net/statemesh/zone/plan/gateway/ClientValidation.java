// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Determines whether a listener requires client certificates. */
final class ClientValidation {
    /**
     * Options of other implementations that ask for client authentication, such as Istio's {@code tls-terminate-mode:
     * MUTUAL}.
     */
    private static final Pattern AUTHENTICATING_OPTION = Pattern.compile("(?i)mutual|mtls|client|verif|auth");

    private ClientValidation() {}

    /**
     * Returns the CAs, in PEM form, of which clients need a certificate. The Gateway's default also applies to HTTP
     * listeners, because routers serve their routes over HTTPS.
     *
     * @throws Unsupported if the listener asks for something that routers cannot enforce
     */
    static Optional<String> of(JsonNode gateway, JsonNode listener, References references) {
        for (Map.Entry<String, JsonNode> option : listener.at("/tls/options").properties()) {
            if (AUTHENTICATING_OPTION
                    .matcher(option.getKey() + " " + option.getValue().asText())
                    .find()) {
                throw new Unsupported(
                        Unsupported.VALUE,
                        "the TLS option " + option.getKey()
                                + " is not supported; configure client certificates in spec.tls.frontend");
            }
        }
        JsonNode validation = validation(gateway, listener);
        if (validation.isMissingNode()) {
            return Optional.empty();
        }
        GatewayApi.requireOnly(validation, "the client certificate validation", List.of("caCertificateRefs", "mode"));
        String mode = validation.path("mode").asText("AllowValidOnly");
        return switch (mode) {
            case "AllowValidOnly" ->
                Optional.of(CaReferences.resolve(
                        validation.path("caCertificateRefs"), GatewayApi.namespace(gateway), references));
            case "AllowInsecureFallback" -> Optional.empty();
            default ->
                throw new Unsupported(
                        Unsupported.VALUE,
                        "the validation mode is " + mode + ", but must be AllowValidOnly or AllowInsecureFallback");
        };
    }

    private static JsonNode validation(JsonNode gateway, JsonNode listener) {
        GatewayApi.requireOnly(gateway.at("/spec/tls"), "spec.tls", List.of("frontend", "backend"));
        JsonNode frontend = gateway.at("/spec/tls/frontend");
        GatewayApi.requireOnly(frontend, "spec.tls.frontend", List.of("default", "perPort"));
        GatewayApi.requireOnly(
                listener.path("tls"),
                "the listener's tls",
                List.of("mode", "certificateRefs", "options", "frontendValidation"));
        // Gateway API 1.1 to 1.3 put the validation on the listener.
        if (listener.path("tls").has("frontendValidation")) {
            return listener.at("/tls/frontendValidation");
        }
        JsonNode tls = frontend.path("perPort")
                .valueStream()
                .filter(entry ->
                        entry.path("port").asInt() == listener.path("port").asInt())
                .map(entry -> entry.path("tls"))
                .filter(found -> !found.isMissingNode())
                .findFirst()
                .orElse(frontend.path("default"));
        GatewayApi.requireOnly(tls, "an entry of spec.tls.frontend", List.of("validation"));
        return tls.path("validation");
    }
}
