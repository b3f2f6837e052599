// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.Json;
import net.statemesh.zone.plan.application.Revision;

/** Hashes pod templates and derives names from the hashes. */
public final class Templates {
    /** The limit of label values and host names (RFC 1123). */
    static final int MAX_NAME = 63;

    private static final int HASH_LENGTH = 10;
    /** Omits vowels and their lookalikes, so that hashes form no words. */
    private static final String ALPHABET = "bcdfghjklmnpqrstvwxz2456789";
    /** Go clients write these fields when empty, and other clients omit them. */
    private static final Set<String> SAME_WHEN_EMPTY = Set.of("metadata", "resources", "securityContext");

    private Templates() {}

    /** Whether the earlier template has the value of a variable that the current one takes from a Secret. */
    public static boolean exposesSecret(PodTemplateSpec earlier, PodTemplateSpec current) {
        Set<List<String>> secret = variables(
                        current,
                        each -> each.getValueFrom() != null
                                && each.getValueFrom().getSecretKeyRef() != null)
                .collect(Collectors.toSet());
        return variables(earlier, each -> each.getValue() != null).anyMatch(secret::contains);
    }

    /** Names each matching variable by its container and its own name. */
    private static Stream<List<String>> variables(PodTemplateSpec template, Predicate<EnvVar> matches) {
        return Stream.ofNullable(template.getSpec())
                .flatMap(pod -> Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()))
                .flatMap(container -> container.getEnv().stream()
                        .filter(matches)
                        .map(variable -> List.of(container.getName(), variable.getName())));
    }

    /** Returns a hash that is independent of the client that wrote the template. */
    public static String hash(PodTemplateSpec template) {
        return letters(canonical(Json.tree(template)).toString(), HASH_LENGTH);
    }

    /** Returns the hash for the name {@code OWNER-HASH}. It is rehashed while another owner's object has that name. */
    public static String freeHash(HasMetadata owner, String hash, Class<? extends HasMetadata> kind, Stock stock) {
        return Stream.iterate(hash, taken -> letters(taken, HASH_LENGTH))
                .filter(each -> stock.find(kind, owner.getMetadata().getNamespace(), name(Metadata.name(owner), each))
                        .filter(found -> !Metadata.controllerUid(found).equals(Metadata.uid(owner)))
                        .isEmpty())
                .findFirst()
                .orElseThrow();
    }

    /** Joins both with a dash, and shortens the stem to fit a label value. */
    public static String name(String stem, String suffix) {
        String fitting = stem.substring(0, Math.min(stem.length(), MAX_NAME - 1 - suffix.length()));
        return fitting.replaceAll("\\.$", "") + "-" + suffix;
    }

    static String letters(String text, int length) {
        byte[] digest = Revision.sha256(text.getBytes(StandardCharsets.UTF_8));
        StringBuilder letters = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            letters.append(ALPHABET.charAt(Byte.toUnsignedInt(digest[i]) % ALPHABET.length()));
        }
        return letters.toString();
    }

    private static JsonNode canonical(JsonNode tree) {
        if (tree.isArray()) {
            return Json.array()
                    .addAll(tree.valueStream().map(Templates::canonical).toList());
        }
        if (!tree.isObject()) {
            return tree;
        }
        Map<String, JsonNode> sorted = new TreeMap<>();
        tree.forEachEntry((field, value) -> {
            JsonNode kept = canonical(value);
            if (!kept.isNull() && !(kept.isEmpty() && SAME_WHEN_EMPTY.contains(field))) {
                sorted.put(field, kept);
            }
        });
        return Json.object().setAll(sorted);
    }
}
