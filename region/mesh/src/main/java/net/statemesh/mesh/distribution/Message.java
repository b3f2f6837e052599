// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.distribution;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.membership.SignedUpdate;
import net.statemesh.mesh.membership.WireGuardKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import net.statemesh.mesh.state.Keyring;

/**
 * The protocol: a challenge, a hello, and then a refusal or a stream of updates and locations. A frame is a length and
 * JSON.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Message.Challenge.class, name = "challenge"),
    @JsonSubTypes.Type(value = Message.Hello.class, name = "hello"),
    @JsonSubTypes.Type(value = Message.Refusal.class, name = "refusal"),
    @JsonSubTypes.Type(value = Message.Update.class, name = "update"),
    @JsonSubTypes.Type(value = Message.Locations.class, name = "locations")
})
sealed interface Message {
    /** The server sends a frame at least this often. */
    Duration HEARTBEAT = Duration.ofSeconds(1);

    /** A key that the server generated for this connection alone. */
    record Challenge(WireGuardKey key) implements Message {}

    record Proof(WireGuardKey key, String value) {}

    /** It has a proof for each key of the member, starting with the one that it wants to use. */
    record Hello(String name, long version, List<Proof> proofs, Endpoint local) implements Message {
        public Hello {
            if (name == null || local == null || proofs.isEmpty() || proofs.size() > Keyring.MAX_KEYS) {
                throw new IllegalArgumentException(
                        "a hello needs a name, an endpoint and 1 to " + Keyring.MAX_KEYS + " proofs");
            }
        }

        static Hello answering(Challenge challenge, String name, long version, Keyring keyring, Endpoint local)
                throws GeneralSecurityException {
            List<Proof> proofs = new ArrayList<>();
            for (WireGuardSecret secret : keyring.keys()) {
                proofs.add(new Proof(secret.publicKey(), secret.proof(challenge.key(), name)));
            }
            return new Hello(name, version, proofs, local);
        }

        boolean answers(WireGuardSecret challenge) throws GeneralSecurityException {
            for (Proof proof : proofs) {
                if (!MessageDigest.isEqual(
                        challenge.proof(proof.key(), name).getBytes(StandardCharsets.UTF_8),
                        proof.value().getBytes(StandardCharsets.UTF_8))) {
                    return false;
                }
            }
            return true;
        }

        boolean holds(Grant grant) {
            return proofs.stream().anyMatch(proof -> proof.key().equals(grant.wireGuardKey()));
        }
    }

    record Refusal(String reason) implements Message {}

    record Update(SignedUpdate update) implements Message {}

    /** All locations at first, and then those that changed. An empty one is a heartbeat. */
    record Locations(Map<String, Location> members) implements Message {}

    default byte[] frame() {
        byte[] json = MeshJson.write(this);
        return ByteBuffer.allocate(Integer.BYTES + json.length)
                .putInt(json.length)
                .put(json)
                .array();
    }

    static Message read(InputStream in, int maxBytes) throws IOException {
        int length = new DataInputStream(in).readInt();
        if (length < 0 || length > maxBytes) {
            throw new IOException("a message of " + length + " bytes exceeds the limit of " + maxBytes);
        }
        return MeshJson.read(in.readNBytes(length), Message.class);
    }
}
