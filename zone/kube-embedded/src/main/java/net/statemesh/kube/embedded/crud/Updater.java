// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import net.statemesh.kube.embedded.apply.Ownership;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.request.Verb;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.status.Cause;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.StoredObject;
import org.jspecify.annotations.Nullable;

/**
 * Writes updates and patches of an object or its status. After a concurrent write, it repeats the change and admission
 * on the newer object.
 */
public final class Updater {
    private final ObjectWriter writer;
    private final ObjectDecoder decoder;
    private final Validation validation;
    private final Admission admission;
    private final Guard guard;
    private final InstantSource clock;

    private static final class ConcurrentWrite extends RuntimeException {
        private static final long serialVersionUID = 1;

        ConcurrentWrite() {
            super(null, null, false, false);
        }
    }

    Updater(
            ObjectWriter writer,
            ObjectDecoder decoder,
            Validation validation,
            Admission admission,
            Guard guard,
            InstantSource clock) {
        this.decoder = decoder;
        this.admission = admission;
        this.writer = writer;
        this.validation = validation;
        this.guard = guard;
        this.clock = clock;
    }

    Ownership.Writer owner(ResourceCall call) {
        return new Ownership.Writer(
                call.fieldManager(), call.type(), call.path().subresource(), Meta.time(clock.instant()));
    }

    /**
     * Applies {@code change} to a copy of the object and stores the result. Its resourceVersion must be absent, 0 or
     * current.
     */
    ObjectNode update(ResourceCall call, UnaryOperator<ObjectNode> change) {
        return update(call, change, true);
    }

    /** Like {@link #update}, for a server-side apply that has already set the managedFields. */
    ObjectNode updateApplied(ResourceCall call, UnaryOperator<ObjectNode> change) {
        return update(call, change, false);
    }

    private ObjectNode update(ResourceCall call, UnaryOperator<ObjectNode> change, boolean track) {
        ObjectNode updated = write(call, change, track);
        validation.warnings(call, updated).forEach(call.exchange()::warn);
        return updated;
    }

    private ObjectNode write(ResourceCall call, UnaryOperator<ObjectNode> change, boolean track) {
        ObjectKey key = call.key();
        for (int attempt = 1; ; attempt++) {
            StoredObject seen = call.existing(writer.store());
            ObjectNode before = admission.versions().asked(call, seen.tree());
            ObjectNode next = next(call, seen, before, change);
            guard.check(call, before, next);
            try {
                return admission.admit(
                        call,
                        before,
                        next,
                        () -> validate(call.type(), next, before),
                        track ? () -> track(call, next, before) : () -> {},
                        stored -> call.dryRun()
                                ? next
                                : writer.replace(seen, stored)
                                        .orElseThrow(ConcurrentWrite::new)
                                        .tree());
            } catch (ConcurrentWrite e) {
                if (attempt == ObjectWriter.MAX_ATTEMPTS) {
                    throw call.modified(key.name());
                }
            }
        }
    }

    private ObjectNode next(ResourceCall call, StoredObject seen, ObjectNode before, UnaryOperator<ObjectNode> change) {
        ResourceType type = call.type();
        ObjectNode next = change.apply(before.deepCopy());
        ObjectNode metadata = Meta.of(next);
        String version = metadata.path("resourceVersion").asText("");
        if (!version.isEmpty() && !version.equals("0") && !version.equals(Long.toString(seen.revision()))) {
            throw call.modified(seen.key().name());
        }
        String uid = metadata.path("uid").asText("");
        if (!uid.isEmpty() && !uid.equals(Meta.uid(before)) && call.verb() == Verb.PATCH) {
            throw ApiException.invalid(
                    type.group(),
                    type.kind(),
                    seen.key().name(),
                    List.of(Cause.invalidText("metadata.uid", uid, "field is immutable")));
        }
        if (!uid.isEmpty() && !uid.equals(Meta.uid(before))) {
            throw ApiException.conflict(
                    type.group(),
                    type.plural(),
                    seen.key().name(),
                    "Precondition failed: UID in precondition: " + uid + ", UID in object meta: " + Meta.uid(before));
        }
        prepare(call, next, before);
        return admission
                .mutateChange(call, before, next, patched -> {
                    decoder.decode(type, patched);
                    validation.fillIn(type, patched);
                })
                .map(changed -> prepare(call, changed, before))
                .orElse(next);
    }

    private ObjectNode prepare(ResourceCall call, ObjectNode next, ObjectNode before) {
        keepIdentity(Meta.of(next), before.path("metadata"));
        keepSpecOrStatus(call.type(), next, before, call.path().subresource().equals("status"));
        validation.prepareUpdate(call.type(), next, before);
        generation(call.type(), next, before);
        return next;
    }

    private void validate(ResourceType type, ObjectNode next, ObjectNode before) {
        List<Cause> causes = new ArrayList<>();
        validation.validate(type, next, causes);
        if (!causes.isEmpty() && !type.isCustom()) {
            // Errors that the stored object already had do not block unrelated changes.
            List<Cause> old = new ArrayList<>();
            validation.validate(type, before, old);
            causes.removeAll(old);
        }
        validation.validateUpdate(type, next, before, causes);
        if (!causes.isEmpty()) {
            throw ApiException.invalid(type.group(), type.kind(), Meta.name(before), causes);
        }
    }

    /** Updates the managedFields, unless the write changes nothing. */
    private void track(ResourceCall call, ObjectNode next, ObjectNode before) {
        JsonNode owned = before.path("metadata").get("managedFields");
        JsonNode sent = next.path("metadata").get("managedFields");
        if (sent == null && owned != null) {
            Meta.of(next).set("managedFields", owned);
        }
        if (!next.equals(before)) {
            setOrRemove(Meta.of(next), "managedFields", sent);
            Ownership.update(before, next, owner(call));
        }
    }

    /** Restores the metadata that a client may omit but not change. */
    private static void keepIdentity(ObjectNode metadata, JsonNode before) {
        for (String field : List.of(
                "resourceVersion",
                "uid",
                "creationTimestamp",
                "generation",
                "deletionTimestamp",
                "deletionGracePeriodSeconds")) {
            setOrRemove(metadata, field, before.get(field));
        }
        for (String field : List.of("name", "namespace", "generateName")) {
            JsonNode value = before.get(field);
            if (value != null && !metadata.hasNonNull(field)) {
                metadata.set(field, value);
            }
        }
    }

    /** If the kind has a status subresource, a write to it keeps the spec, and any other write keeps the status. */
    private void keepSpecOrStatus(ResourceType type, ObjectNode next, ObjectNode before, boolean status) {
        if (!type.hasSubresource("status")) {
            return;
        }
        if (!status) {
            setOrRemove(next, "status", before.get("status"));
            return;
        }
        List<String> fields = new ArrayList<>();
        next.fieldNames().forEachRemaining(fields::add);
        before.fieldNames().forEachRemaining(fields::add);
        for (String field : fields) {
            if (!field.equals("status") && !field.equals("metadata")) {
                setOrRemove(next, field, before.get(field));
            }
        }
        JsonNode managed = next.path("metadata").get("managedFields");
        if (type.isCustom()) {
            ObjectNode metadata = (ObjectNode) before.path("metadata").deepCopy();
            setOrRemove(metadata, "managedFields", managed);
            next.set("metadata", metadata);
        } else {
            setOrRemove(
                    Meta.of(next), "deletionTimestamp", before.path("metadata").get("deletionTimestamp"));
        }
        if (!validation.statusChangesLabels(type)) {
            setOrRemove(Meta.of(next), "labels", before.path("metadata").get("labels"));
        }
    }

    private static void generation(ResourceType type, ObjectNode next, ObjectNode before) {
        if (Creator.counts(type) && Creator.specDiffers(next, before)) {
            Meta.of(next).put("generation", before.at("/metadata/generation").asLong(0) + 1);
        }
    }

    private static void setOrRemove(ObjectNode object, String field, @Nullable JsonNode value) {
        if (value == null) {
            object.remove(field);
        } else {
            object.set(field, value);
        }
    }
}
