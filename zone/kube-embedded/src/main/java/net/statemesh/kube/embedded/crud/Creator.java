// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import net.statemesh.daemon.Retry;
import net.statemesh.kube.embedded.apply.Ownership;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.status.Cause;
import net.statemesh.kube.embedded.store.ObjectKey;

/** Implements the create verb. */
public final class Creator {
    /** Has no vowels, as in Kubernetes, so that suffixes form no words. */
    private static final String SUFFIX_LETTERS = "bcdfghjklmnpqrstvwxz2456789";

    private static final int SUFFIX_LENGTH = 5;
    private static final int MAX_GENERATED_BASE = 58;
    private static final int MAX_NAME_ATTEMPTS = 8;

    private final ObjectWriter writer;
    private final ObjectDecoder decoder;
    private final Validation validation;
    private final Admission admission;
    private final Guard guard;
    private final InstantSource clock;

    Creator(
            ObjectWriter writer,
            ObjectDecoder decoder,
            Validation validation,
            Admission admission,
            Guard guard,
            InstantSource clock) {
        this.decoder = decoder;
        this.writer = writer;
        this.validation = validation;
        this.admission = admission;
        this.guard = guard;
        this.clock = clock;
    }

    /** Stores an object that {@link ObjectDecoder} accepted and returns the result. A dry run stores nothing. */
    ObjectNode create(ResourceCall call, ObjectNode tree) {
        return create(call, tree, true);
    }

    /** Creates an object for server-side apply, keeping its managedFields. */
    ObjectNode createApplied(ResourceCall call, ObjectNode tree) {
        return create(call, tree, false);
    }

    private ObjectNode mutated(ResourceCall call, ObjectNode sent) {
        place(call, Meta.of(sent));
        validation.fillIn(call.type(), sent);
        return admission.mutateNew(call, sent, patched -> {
            decoder.decode(call.type(), patched);
            validation.fillIn(call.type(), patched);
        });
    }

    private ObjectNode create(ResourceCall call, ObjectNode sent, boolean track) {
        ObjectNode tree = mutated(call, sent.deepCopy());
        boolean generated = Meta.name(tree).isEmpty() && Meta.of(tree).hasNonNull("generateName");
        Retry withAnotherName = new Retry(
                MAX_NAME_ATTEMPTS,
                e -> generated
                        && e instanceof ApiException refusal
                        && refusal.reason().equals("AlreadyExists"));
        ObjectNode created = withAnotherName.call(() -> attempt(call, tree.deepCopy(), generated, track));
        validation.warnings(call, created).forEach(call.exchange()::warn);
        return created;
    }

    private ObjectNode attempt(ResourceCall call, ObjectNode tree, boolean generated, boolean track) {
        ResourceType type = call.type();
        ObjectNode metadata = Meta.of(tree);
        place(call, metadata);
        if (generated) {
            metadata.put("name", generate(metadata.get("generateName").asText()));
        }
        metadata.remove(List.of("deletionTimestamp", "deletionGracePeriodSeconds", "resourceVersion"));
        metadata.put("uid", UUID.randomUUID().toString());
        metadata.put("creationTimestamp", Meta.time(clock.instant()));
        if (counts(type)) {
            metadata.put("generation", 1);
        } else {
            metadata.remove("generation");
        }
        if (type.isCustom() && type.hasSubresource("status")) {
            tree.remove("status");
        }

        validation.prepareCreate(type, tree);
        ObjectKey key = type.key(Meta.namespace(tree), Meta.name(tree));
        guard.check(call, null, tree);
        Runnable tracking = track ? () -> Ownership.update(null, tree, owner(call)) : () -> {};
        return admission.admit(call, null, tree, () -> validate(type, tree), tracking, stored -> {
            if (call.dryRun()) {
                if (writer.store().get(key) != null) {
                    throw ApiException.alreadyExists(type.group(), type.plural(), key.name());
                }
                return tree;
            }
            return writer.create(type, key, stored).tree();
        });
    }

    /**
     * Returns whether {@code generation} counts {@link #specDiffers} changes. Other kinds may count through their
     * rules.
     */
    static boolean counts(ResourceType type) {
        return type.isCustom()
                || List.of("networkpolicies", "customresourcedefinitions", "pods")
                        .contains(type.plural());
    }

    private Ownership.Writer owner(ResourceCall call) {
        return new Ownership.Writer(
                call.fieldManager(), call.type(), call.path().subresource(), Meta.time(clock.instant()));
    }

    private void validate(ResourceType type, ObjectNode tree) {
        List<Cause> causes = new ArrayList<>();
        validation.validateCreate(type, tree, causes);
        if (!causes.isEmpty()) {
            throw ApiException.invalid(type.group(), type.kind(), Meta.name(tree), causes);
        }
    }

    private static void place(ResourceCall call, ObjectNode metadata) {
        String sent = metadata.path("namespace").asText("");
        if (!call.type().namespaced()) {
            metadata.remove("namespace");
            return;
        }
        if (!sent.isEmpty()) {
            call.requireSameNamespace(sent);
        }
        metadata.put("namespace", call.namespace());
        JsonNode version = metadata.path("resourceVersion");
        if (!version.asText("").isEmpty() && !version.asText().equals("0")) {
            throw ApiException.badRequest("resourceVersion should not be set on objects to be created");
        }
    }

    /** Appends a random suffix to {@code base}, which is truncated if necessary. */
    public static String generate(String base) {
        StringBuilder name = new StringBuilder(base.substring(0, Math.min(base.length(), MAX_GENERATED_BASE)));
        for (int i = 0; i < SUFFIX_LENGTH; i++) {
            name.append(SUFFIX_LETTERS.charAt(ThreadLocalRandom.current().nextInt(SUFFIX_LETTERS.length())));
        }
        return name.toString();
    }

    /** Whether anything but metadata and status differs. */
    static boolean specDiffers(ObjectNode next, ObjectNode before) {
        return !specOf(next).equals(specOf(before));
    }

    private static ObjectNode specOf(ObjectNode object) {
        ObjectNode rest = Json.object();
        rest.setAll(object);
        return rest.without(List.of("metadata", "status", "apiVersion", "kind"));
    }
}
