// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.api.validation.RuleValidation;

/** Resolves the {@code caCertificateRefs} of a Gateway or a BackendTLSPolicy. */
final class CaReferences {
    static final String INVALID = "InvalidCACertificateRef";

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    private CaReferences() {}

    /**
     * Returns the certificates in PEM form. Anything else in the ConfigMaps is left out, because the result is copied
     * to the namespaces of routes.
     *
     * @throws Unsupported if there is no reference, or any of them cannot be resolved
     */
    static String resolve(JsonNode refs, String namespace, References references) {
        if (refs.isEmpty()) {
            throw new Unsupported(INVALID, "caCertificateRefs must name at least one ConfigMap");
        }
        return refs.valueStream()
                .map(ref -> certificates(ref, namespace, references))
                .collect(Collectors.joining());
    }

    private static String certificates(JsonNode ref, String namespace, References references) {
        String name = ref.path("name").asText();
        if (!ref.path("group").asText().isEmpty() || !GatewayApi.kind(ref).equals("ConfigMap")) {
            throw new Unsupported(
                    "InvalidKind",
                    "the CA reference '" + name + "' is a " + GatewayApi.kind(ref) + ", but must be a ConfigMap");
        }
        if (!ref.path("namespace").asText(namespace).equals(namespace)) {
            throw new Unsupported("RefNotPermitted", "ConfigMap '" + name + "' must be in namespace " + namespace);
        }
        String pem = CERTIFICATE
                .matcher(references.caBundle(namespace, name).orElse(""))
                .results()
                .map(MatchResult::group)
                .map(block -> block + "\n")
                .collect(Collectors.joining());
        if (RuleValidation.authorities(pem).isEmpty()) {
            throw new Unsupported(
                    INVALID, "ConfigMap '" + name + "' must exist and have PEM certificates under the key ca.crt");
        }
        return pem;
    }
}
