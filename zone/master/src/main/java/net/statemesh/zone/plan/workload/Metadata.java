// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.ObjectMetadata;
import org.jspecify.annotations.Nullable;

/** Null-safe accessors for object metadata. */
public final class Metadata {
    private Metadata() {}

    public static String name(HasMetadata object) {
        return object.getMetadata().getName();
    }

    public static String uid(HasMetadata object) {
        return object.getMetadata().getUid();
    }

    public static Map<String, String> labels(HasMetadata object) {
        return ObjectMetadata.labels(object);
    }

    public static Map<String, String> annotations(HasMetadata object) {
        return ObjectMetadata.annotations(object);
    }

    /** Returns a numeric annotation, or -1 if it is absent or invalid. */
    public static long number(HasMetadata object, String annotation) {
        try {
            return Math.max(-1, Long.parseLong(annotations(object).getOrDefault(annotation, "-1")));
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    public static boolean isDeleting(HasMetadata object) {
        return object.getMetadata().getDeletionTimestamp() != null;
    }

    public static Instant created(HasMetadata object) {
        return time(object.getMetadata().getCreationTimestamp()).orElse(Instant.EPOCH);
    }

    /** Breaks ties by name. */
    public static <T extends HasMetadata> Comparator<T> oldestFirst() {
        return Comparator.<T, Instant>comparing(Metadata::created).thenComparing(Metadata::name);
    }

    /** Parses RFC 3339, or returns empty if the text is absent or malformed. */
    public static Optional<Instant> time(@Nullable String text) {
        try {
            return Optional.ofNullable(text).map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    public static Optional<OwnerReference> controller(HasMetadata object) {
        return object.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .findFirst();
    }

    /** Returns an empty string if there is no controller. */
    public static String controllerUid(HasMetadata object) {
        return controller(object).map(OwnerReference::getUid).orElse("");
    }

    /** Builds a controller reference to the owner. */
    public static OwnerReference asController(HasMetadata owner) {
        return new OwnerReference(owner.getApiVersion(), true, true, owner.getKind(), name(owner), uid(owner));
    }
}
