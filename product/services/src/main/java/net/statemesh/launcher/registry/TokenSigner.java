// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import net.statemesh.identity.Identity;
import net.statemesh.images.Registry;
import net.statemesh.machine.Json;

/** Signs registry tokens: JWTs with ES256 (RFC 7518, section 3.4) that carry the signer's certificate in {@code x5c}. */
record TokenSigner(Identity identity) {
    private static final Base64.Encoder BASE64_URL = Base64.getUrlEncoder().withoutPadding();

    String sign(String subject, List<Scope> access, Instant now, Duration lifetime) {
        ObjectNode claims = Json.object()
                .put("iss", TokenService.ISSUER)
                .put("aud", Registry.ZONE_SERVICE)
                .put("sub", subject)
                .put("jti", UUID.randomUUID().toString())
                .put("iat", now.getEpochSecond())
                .put("nbf", now.getEpochSecond())
                .put("exp", now.plus(lifetime).getEpochSecond());
        ArrayNode granted = claims.putArray("access");
        for (Scope scope : access) {
            ObjectNode entry = granted.addObject().put("type", scope.type()).put("name", scope.name());
            scope.actions().forEach(entry.putArray("actions")::add);
        }
        try {
            ObjectNode header = Json.object().put("typ", "JWT").put("alg", "ES256");
            header.putArray("x5c")
                    .add(Base64.getEncoder()
                            .encodeToString(identity.certificate().getEncoded()));
            String signed = encode(header) + "." + encode(claims);
            Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
            signature.initSign(identity.key());
            signature.update(signed.getBytes(StandardCharsets.US_ASCII));
            return signed + "." + BASE64_URL.encodeToString(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the registry's token key cannot sign", e);
        }
    }

    private static String encode(ObjectNode json) {
        return BASE64_URL.encodeToString(json.toString().getBytes(StandardCharsets.UTF_8));
    }
}
