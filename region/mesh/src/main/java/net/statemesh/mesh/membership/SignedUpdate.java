// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The signed difference between two versions of the membership. The difference from {@link Membership#EMPTY} is a
 * snapshot.
 *
 * @param payload the JSON text that was signed
 * @param signature the Ed25519 signature in base64
 */
public record SignedUpdate(String payload, String signature) {
    private static final String CONTEXT = "statemesh mesh membership 1\0";

    /** {@code removed} names the members whose grant at {@code base} was deleted or replaced. */
    record Change(long base, long version, List<Grant> granted, Set<String> removed, Set<String> revoked) {}

    public static SignedUpdate between(Membership from, Membership to, SigningKey key) {
        Change change = new Change(
                from.version(),
                to.version(),
                without(to.grants(), from.grants()).toList(),
                without(from.grants(), to.grants()).map(Grant::name).collect(Collectors.toSet()),
                without(to.revoked(), from.revoked()).collect(Collectors.toSet()));
        String payload = new String(MeshJson.write(change), StandardCharsets.UTF_8);
        return new SignedUpdate(payload, KeyText.encode(key.sign(message(payload))));
    }

    /**
     * Returns the membership that this update describes. A snapshot may be older than {@code held}.
     *
     * @throws IOException if the zone did not sign it, or if it is neither a snapshot nor based on {@code held}
     */
    public Membership applyTo(Membership held, ZoneKey key) throws IOException {
        if (!key.verifies(message(payload), KeyText.decode(signature))) {
            throw new IOException("the membership is not signed by the zone key " + key);
        }
        Change change = MeshJson.read(payload.getBytes(StandardCharsets.UTF_8), Change.class);
        Membership base = change.base == 0 ? Membership.EMPTY : held;
        if (change.base != base.version()) {
            throw new IOException("the update is based on version " + change.base + " instead of " + held.version());
        }
        Set<String> replaced = new HashSet<>(change.removed);
        change.granted.forEach(grant -> replaced.add(grant.name()));
        List<Grant> grants = new ArrayList<>(base.grants());
        grants.removeIf(grant -> replaced.contains(grant.name()));
        grants.addAll(change.granted);
        Set<String> revoked = new HashSet<>(base.revoked());
        revoked.addAll(change.revoked);
        return new Membership(change.version, grants, revoked);
    }

    private static <T> Stream<T> without(Collection<T> all, Collection<T> others) {
        Set<T> excluded = new HashSet<>(others);
        return all.stream().filter(item -> !excluded.contains(item));
    }

    private static byte[] message(String payload) {
        return (CONTEXT + payload).getBytes(StandardCharsets.UTF_8);
    }
}
