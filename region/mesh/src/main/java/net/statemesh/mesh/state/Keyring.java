// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.state;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.mesh.membership.WireGuardKey;
import net.statemesh.mesh.membership.WireGuardSecret;

/**
 * A member's private keys, newest first. The member uses the one that its grant names, and asks the zone to grant the
 * newest. Earlier keys remain so that a zone restored from a backup still recognizes the member.
 *
 * @param createdEpochSeconds when the newest key was generated
 */
public record Keyring(List<WireGuardSecret> keys, long createdEpochSeconds) {
    public static final int MAX_KEYS = 12;
    private static final Duration ROTATION_PERIOD = Duration.ofDays(30);

    public Keyring {
        if (keys == null || keys.isEmpty() || keys.size() > MAX_KEYS) {
            throw new IllegalArgumentException("keys must have between 1 and " + MAX_KEYS + " entries");
        }
        keys = List.copyOf(keys);
    }

    public WireGuardKey newest() {
        return keys.getFirst().publicKey();
    }

    public Optional<WireGuardSecret> secretOf(WireGuardKey key) {
        return keys.stream().filter(secret -> secret.publicKey().equals(key)).findFirst();
    }

    public boolean dueForRotation(Instant now) {
        return now.getEpochSecond() - createdEpochSeconds >= ROTATION_PERIOD.toSeconds();
    }

    public Keyring with(WireGuardSecret next, Instant now) {
        return new Keyring(
                Stream.concat(Stream.of(next), keys.stream()).limit(MAX_KEYS).toList(), now.getEpochSecond());
    }
}
