// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.Priority;
import net.statemesh.machine.Json;
import net.statemesh.machine.Sha256;

/**
 * The hash that distinguishes the pods of different specs.
 *
 * <p>It covers the spec's pod fields rather than the generated pods, so upgrading the master replaces no replicas.
 * Other fields, such as the replica count, entrypoints, access rules, schedules and stopped flag, are excluded.
 */
public final class Revision {
    static final int LENGTH = 5;

    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";
    private static final JsonMapper CANONICAL = Json.standard()
            .rebuild()
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private Revision() {}

    static String of(ApplicationSpec spec) {
        List<Object> relevant = new ArrayList<>();
        relevant.add(spec.containers());
        relevant.add(spec.initContainers());
        relevant.add(spec.imagePullSecrets());
        relevant.add(spec.annotations());
        relevant.add(spec.terminationGracePeriodSeconds());
        relevant.add(spec.requirements() == null ? "" : spec.requirements());
        relevant.add(spec.restartNonce() == null ? "" : spec.restartNonce());
        if (spec.placement() != null || spec.priority() != Priority.NORMAL) {
            relevant.add(spec.placement() == null ? "" : spec.placement());
            relevant.add(spec.priority());
        }
        // Resizing a volume or changing a live file does not replace the replica.
        spec.volumes().forEach(volume -> relevant.add(List.of(volume.claim(""), volume.path())));
        spec.volumes().stream().filter(Mounts.Volume::readOnly).forEach(volume -> relevant.add(volume.path()));
        spec.files()
                .forEach(file ->
                        relevant.add(file.live() ? new Mounts.File(file.path(), null, null, file.mode(), true) : file));
        relevant.addAll(spec.secrets());
        relevant.addAll(spec.scratch());
        relevant.addAll(spec.shared());
        return letters(sha256(Json.bytes(CANONICAL, relevant)));
    }

    private static String letters(byte[] digest) {
        StringBuilder text = new StringBuilder(LENGTH);
        for (int i = 0; i < LENGTH; i++) {
            text.append(ALPHABET.charAt(digest[i] & 31));
        }
        return text.toString();
    }

    public static byte[] sha256(byte[] bytes) {
        return Sha256.of(bytes);
    }
}
