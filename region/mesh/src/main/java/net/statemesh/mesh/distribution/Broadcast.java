// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.distribution;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.SignedUpdate;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardKey;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated subscribers of a server and what they have been sent. Each change is signed and encoded once for
 * all of them.
 */
final class Broadcast {
    private static final int MAX_CONNECTIONS_PER_MEMBER = 3;

    /** A member's request for a new key. */
    record Rotation(String name, WireGuardKey from, WireGuardKey to) {}

    private final SigningKey key;
    private final Map<Subscriber, Message.Hello> subscribers = new LinkedHashMap<>();
    private final Map<String, Location> locations = new HashMap<>();
    private final Map<String, Grant> grants = new HashMap<>();
    private Membership published = Membership.EMPTY;
    private byte @Nullable [] snapshot;
    private byte @Nullable [] allLocations;

    Broadcast(SigningKey key) {
        this.key = key;
    }

    /** Returns false if no grant has the name and one of the keys. The caller has checked the proofs. */
    synchronized boolean subscribe(Subscriber subscriber, Message.Hello hello) {
        if (!isMember(hello)) {
            return false;
        }
        List<Subscriber> earlier = subscribers.entrySet().stream()
                .filter(entry -> entry.getValue().name().equals(hello.name()))
                .map(Map.Entry::getKey)
                .toList();
        if (earlier.size() >= MAX_CONNECTIONS_PER_MEMBER) {
            subscribers.remove(earlier.getFirst());
            earlier.getFirst().close();
        }
        subscribers.put(subscriber, hello);
        if (hello.version() != published.version()) {
            if (snapshot == null) {
                snapshot = new Message.Update(SignedUpdate.between(Membership.EMPTY, published, key)).frame();
            }
            subscriber.send(snapshot);
        }
        if (allLocations == null) {
            allLocations = new Message.Locations(locations).frame();
        }
        subscriber.send(allLocations);
        return true;
    }

    synchronized void unsubscribe(Subscriber subscriber) {
        subscribers.remove(subscriber);
    }

    /** Ignores versions that are not newer. A removed member receives the change, and is then disconnected. */
    synchronized void publish(Membership next) {
        if (next.version() <= published.version()) {
            return;
        }
        sendToAll(new Message.Update(SignedUpdate.between(published, next, key)));
        published = next;
        snapshot = null;
        allLocations = null;
        grants.clear();
        next.grants().forEach(grant -> grants.put(grant.name(), grant));
        locations.keySet().retainAll(grants.keySet());
        subscribers.entrySet().stream()
                .filter(entry -> !isMember(entry.getValue()))
                .forEach(entry -> entry.getKey().finish());
        subscribers.values().removeIf(hello -> !isMember(hello));
    }

    synchronized void observe(Map<String, Endpoint> observed) {
        Map<String, Location> changed = new HashMap<>();
        for (Message.Hello hello : subscribers.values()) {
            Endpoint source = observed.get(hello.name());
            if (source != null) {
                changed.put(hello.name(), new Location(source, hello.local()));
            }
        }
        changed.entrySet().removeAll(locations.entrySet());
        if (!changed.isEmpty()) {
            locations.putAll(changed);
            allLocations = null;
            sendToAll(new Message.Locations(changed));
        }
    }

    synchronized List<Rotation> requestedRotations() {
        return subscribers.values().stream()
                .map(hello -> new Rotation(
                        hello.name(),
                        Objects.requireNonNull(grants.get(hello.name())).wireGuardKey(),
                        hello.proofs().getFirst().key()))
                .filter(rotation -> !rotation.from.equals(rotation.to))
                .filter(rotation -> grants.values().stream()
                        .noneMatch(grant -> grant.wireGuardKey().equals(rotation.to)))
                .toList();
    }

    private boolean isMember(Message.Hello hello) {
        Grant grant = grants.get(hello.name());
        return grant != null && hello.holds(grant);
    }

    private void sendToAll(Message message) {
        byte[] frame = message.frame();
        subscribers.keySet().forEach(subscriber -> subscriber.send(frame));
    }
}
