// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.machine.Sha256;

/**
 * The keys that {@linkplain SealedKey seal} the keys of new volumes. Each is a Secret, and the hash of its predecessor.
 * A zone backup can therefore derive all later ones. The zone forgets earlier ones, so that it cannot decrypt what a
 * node has kept of a purged volume.
 */
public record RecoveryKeys(KubernetesClient client, InstantSource clock) {
    /** How long a key seals, and how long it is kept afterwards. */
    static final Duration TERM = Duration.ofDays(30);
    /** A backup reaches ten years ahead. */
    private static final int MAX_SUCCESSORS = 122;

    private static final String GENERATION = ApiGroup.GROUP + "/recovery-key";
    private static final String SINCE = ApiGroup.GROUP + "/since";
    private static final String DATA = "recoveryKey";
    private static final int KEY_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Creates the first key if there is none. */
    public void ensure() {
        List<Secret> _ = ensured();
    }

    /** Starts again from a random key, which no earlier backup can derive. */
    public void rotate() {
        add(stored(), randomKey());
    }

    /** Adds a key if one is due, and deletes those whose time is over. */
    void renew() {
        List<Secret> all = ensured();
        if (hasServedATerm(all.getLast())) {
            add(all, successor(keyOf(all.getLast())));
        }
        for (int next = 1; next < all.size(); next++) {
            if (hasServedATerm(all.get(next))) {
                client.resource(all.get(next - 1)).delete();
            }
        }
    }

    String seal(String volume, String key, String project, String claim) {
        return new SealedKey(key, claim, SealedKey.Holder.of(client, project))
                .seal(keyOf(ensured().getLast()), volume);
    }

    Optional<SealedKey> open(VolumeState volume) {
        return stored().stream()
                .flatMap(secret ->
                        Stream.iterate(keyOf(secret), RecoveryKeys::successor).limit(1 + MAX_SUCCESSORS))
                .flatMap(key -> SealedKey.open(volume.sealedKey(), key, volume.id()).stream())
                .findFirst();
    }

    private List<Secret> ensured() {
        List<Secret> all = stored();
        return all.isEmpty() ? List.of(add(all, randomKey())) : all;
    }

    /** Returns the keys, oldest first. */
    private List<Secret> stored() {
        return client.secrets().inNamespace(VolumeNames.KEY_NAMESPACE).withLabel(GENERATION).list().getItems().stream()
                .sorted(Comparator.comparingInt(RecoveryKeys::generation))
                .toList();
    }

    private Secret add(List<Secret> earlier, byte[] key) {
        int generation = earlier.isEmpty() ? 1 : generation(earlier.getLast()) + 1;
        return client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(VolumeNames.KEY_NAMESPACE)
                        .withName("recovery-key-" + generation)
                        .addToLabels(GENERATION, Integer.toString(generation))
                        .addToAnnotations(SINCE, clock.instant().toString())
                        .endMetadata()
                        .withImmutable(true)
                        .addToData(DATA, Base64.getEncoder().encodeToString(key))
                        .build())
                .create();
    }

    private boolean hasServedATerm(Secret secret) {
        return clock.instant()
                .isAfter(Instant.parse(secret.getMetadata().getAnnotations().get(SINCE))
                        .plus(TERM));
    }

    private static int generation(Secret secret) {
        return Integer.parseInt(secret.getMetadata().getLabels().get(GENERATION));
    }

    private static byte[] keyOf(Secret secret) {
        return Base64.getDecoder().decode(secret.getData().get(DATA));
    }

    private static byte[] successor(byte[] key) {
        return Sha256.of(key);
    }

    private static byte[] randomKey() {
        byte[] key = new byte[KEY_BYTES];
        RANDOM.nextBytes(key);
        return key;
    }
}
