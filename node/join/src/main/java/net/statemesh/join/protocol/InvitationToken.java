// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import net.statemesh.evm.crypto.Keccak256;

/** The secret of an invitation: 256 random bits. The zone stores only its hash. */
public record InvitationToken(String secret) {
    private static final int BYTES = 32;

    public static InvitationToken random() {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return new InvitationToken(HexFormat.of().formatHex(bytes));
    }

    public static Optional<InvitationToken> parse(String text) {
        return text.matches("[0-9a-f]{64}") ? Optional.of(new InvitationToken(text)) : Optional.empty();
    }

    public String hash() {
        return Keccak256.hash(secret.getBytes(UTF_8)).toString();
    }

    @Override
    public String toString() {
        return "InvitationToken[hidden]";
    }
}
