// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.regex.Pattern;
import net.statemesh.evm.crypto.JavaSignatureRecovery;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;

/**
 * A request with a signature of the node key. The signature also covers the path and the zone's CA, so it is valid for
 * one operation in one zone. It has no timestamp and can be replayed, but yields certificates only for the original
 * sender's TLS key.
 *
 * @param payload the request as JSON
 */
public record SignedRequest(String payload, boolean oddY, String r, String s) {
    private static final Pattern WORD = Pattern.compile("0x[0-9a-f]{64}");

    public static SignedRequest of(Record request, String path, X509Certificate authority, SigningKey nodeKey) {
        String payload = EnrollmentJson.write(request);
        SigningKey.Signature signature = nodeKey.sign(digest(payload, path, authority));
        return new SignedRequest(
                payload,
                signature.yParity() == 1,
                signature.r().toString(),
                signature.s().toString());
    }

    /** The address of the signing key. An altered request yields an address whose key is unknown. */
    public String signer(String path, X509Certificate authority) throws IOException {
        if (!WORD.matcher(r).matches() || !WORD.matcher(s).matches()) {
            throw new IOException("the signature is malformed");
        }
        return new JavaSignatureRecovery()
                .recover(digest(payload, path, authority), oddY ? 1 : 0, Word.ofHex(r), Word.ofHex(s))
                .orElseThrow(() -> new IOException("the signature is not valid"))
                .toString();
    }

    private static Word digest(String payload, String path, X509Certificate authority) {
        String zone = HexFormat.of().formatHex(authority.getPublicKey().getEncoded());
        return Keccak256.hash(
                String.join("\n", "statemesh enrollment", zone, path, payload).getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return "SignedRequest[hidden]";
    }
}
