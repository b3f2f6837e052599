// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.apply.ManagedField.Manager;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.status.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Implements server-side apply and tracks {@code metadata.managedFields}, following Kubernetes' structured merge.
 *
 * <p>Each field manager owns a {@link FieldSet}. An update never conflicts: it takes the fields that it adds or changes
 * from their previous owners. An apply owns the fields in its configuration, except those that {@link #ignore} drops,
 * and shares those whose value it does not change.
 *
 * <p>An apply merges the configuration into the live object, prunes the fields that the manager applied last time and
 * that no manager still owns, and compares the result with the live object. Changing another manager's field is a 409
 * conflict unless the apply is forced or {@link LastApplied} exempts the field. The other manager then loses it.
 *
 * <p>The class is stateless and runs on the request's thread. If a concurrent write wins, the caller repeats the apply
 * on the newer object.
 */
public final class Ownership {
    /** The limit of Update entries, not counting subresources. Older ones are merged into {@link #ANCIENT}. */
    static final int MAX_UPDATE_MANAGERS = 10;

    private static final String ANCIENT = "ancient-changes";
    private static final String BEFORE_FIRST_APPLY = "before-first-apply";

    private Ownership() {}

    /** The field manager, target and time of a write. */
    public record Writer(String name, ResourceType type, String subresource, String time) {
        Manager as(String operation) {
            return new Manager(name, operation, type.apiVersion(), subresource);
        }
    }

    /**
     * Records a create or update in the managedFields of {@code next}. A list with one empty entry clears them.
     *
     * @param before the stored object, or null on creation
     */
    public static void update(@Nullable ObjectNode before, ObjectNode next, Writer writer) {
        JsonNode sent = next.path("metadata").path("managedFields");
        boolean reset = sent.size() == 1 && sent.get(0).isEmpty();
        JsonNode from =
                sent.isEmpty() && before != null ? before.path("metadata").path("managedFields") : sent;
        Map<Manager, ManagedField> managers = reset ? new LinkedHashMap<>() : parse(from);
        if (reset) {
            Meta.of(next).remove("managedFields");
            return;
        }
        ObjectNode old = before == null ? blank(next) : stored(before);
        Typed.Difference difference =
                Typed.compare(old, stored(next), writer.type().schema());
        List.of(difference.added(), difference.modified(), difference.removed()).forEach(set -> ignore(set, writer));
        Manager me = writer.as(Manager.UPDATE);
        release(managers, me, difference);
        FieldSet mine = managers.containsKey(me) ? managers.get(me).fields().copy() : new FieldSet();
        FieldSet had = mine.copy();
        mine.removeAll(difference.removed());
        mine.addAll(difference.touched());
        if (mine.isEmpty()) {
            managers.remove(me);
        } else if (!mine.equals(had)) {
            managers.put(me, new ManagedField(me, writer.time(), mine));
        }
        mergeOldestUpdates(managers, writer);
        store(next, managers);
    }

    /**
     * Merges an applied configuration into an object.
     *
     * @param live the stored object, null when there is none
     * @return the merged object with its managedFields
     */
    public static ObjectNode apply(@Nullable ObjectNode live, ObjectNode config, Writer writer, boolean force) {
        if (!config.path("metadata").path("managedFields").isEmpty()) {
            throw ApiException.badRequest("metadata.managedFields must be nil");
        }
        Items.refuseDuplicates(config, writer.type().schema());
        ObjectNode base = live == null ? blank(config) : stored(live);
        Map<Manager, ManagedField> managers = live == null
                ? new LinkedHashMap<>()
                : parse(live.path("metadata").path("managedFields"));
        if (managers.isEmpty() && live != null) {
            Manager unknown = new Manager(
                    BEFORE_FIRST_APPLY, Manager.UPDATE, writer.type().apiVersion(), "");
            FieldSet found = clean(Typed.fields(base, writer.type().schema()), writer);
            if (!found.isEmpty()) {
                managers.put(unknown, new ManagedField(unknown, writer.time(), found));
            }
        }
        Manager me = writer.as(Manager.APPLY);
        FieldSet applied = clean(Typed.fields(tracked(config), writer.type().schema()), writer);
        ManagedField last = managers.get(me);
        boolean unchanged = last != null && last.fields().equals(applied);
        managers.put(me, unchanged ? last : new ManagedField(me, writer.time(), applied));

        ObjectNode merged =
                (ObjectNode) Typed.merge(base, tracked(config), writer.type().schema());
        if (last != null) {
            FieldSet kept = new FieldSet();
            managers.values().forEach(each -> kept.addAll(each.fields()));
            Typed.prune(merged, last.fields(), kept, writer.type().schema());
            merged = stored(merged);
        }
        Typed.Difference difference = Typed.compare(base, merged, writer.type().schema());
        List.of(difference.added(), difference.modified(), difference.removed()).forEach(set -> ignore(set, writer));
        if (!force) {
            FieldSet contested = difference.touched();
            contested.removeAll(LastApplied.stillOwned(base, writer));
            refuseConflicts(managers, me, contested);
        }
        release(managers, me, difference);
        if (applied.isEmpty()) {
            managers.remove(me);
        }
        ObjectNode result = live == null ? merged : withIdentity(merged, live);
        LastApplied.record(result, config, writer);
        store(result, managers);
        return result;
    }

    private static void refuseConflicts(Map<Manager, ManagedField> managers, Manager me, FieldSet touched) {
        Map<String, List<String>> conflicts = new TreeMap<>();
        managers.forEach((manager, entry) -> {
            if (!manager.equals(me)) {
                entry.fields()
                        .intersection(touched)
                        .paths(
                                "",
                                path -> conflicts
                                        .computeIfAbsent(entry.described(), m -> new ArrayList<>())
                                        .add(path));
            }
        });
        if (!conflicts.isEmpty()) {
            throw ApplyConflict.of(conflicts);
        }
    }

    /** Removes the changed and deleted fields from every manager except {@code me}. */
    private static void release(Map<Manager, ManagedField> managers, Manager me, Typed.Difference difference) {
        FieldSet lost = difference.touched();
        lost.addAll(difference.removed());
        for (Manager manager : List.copyOf(managers.keySet())) {
            ManagedField entry = managers.get(manager);
            if (manager.equals(me) || entry == null) {
                continue;
            }
            FieldSet left = entry.fields().copy();
            left.removeAll(lost);
            if (left.isEmpty()) {
                managers.remove(manager);
            } else {
                managers.put(manager, new ManagedField(manager, entry.time(), left));
            }
        }
    }

    private static void mergeOldestUpdates(Map<Manager, ManagedField> managers, Writer writer) {
        List<ManagedField> updates = managers.values().stream()
                .filter(each -> !each.manager().applies()
                        && each.manager().subresource().isEmpty())
                .sorted(Comparator.comparing(ManagedField::time))
                .toList();
        if (updates.size() <= MAX_UPDATE_MANAGERS) {
            return;
        }
        Manager ancient = new Manager(ANCIENT, Manager.UPDATE, writer.type().apiVersion(), "");
        FieldSet joined = new FieldSet();
        String time = "";
        for (ManagedField old : updates.subList(0, updates.size() - MAX_UPDATE_MANAGERS + 1)) {
            joined.addAll(old.fields());
            time = old.time();
            managers.remove(old.manager());
        }
        managers.put(ancient, new ManagedField(ancient, time, joined));
    }

    private static Map<Manager, ManagedField> parse(JsonNode list) {
        Map<Manager, ManagedField> managers = new LinkedHashMap<>();
        for (JsonNode each : list) {
            ManagedField entry = ManagedField.parse(each);
            managers.put(entry.manager(), entry);
        }
        return managers;
    }

    private static void store(ObjectNode object, Map<Manager, ManagedField> managers) {
        ArrayNode list = Json.array();
        managers.values().stream()
                .sorted(Comparator.comparing(
                                (ManagedField each) -> !each.manager().applies())
                        .thenComparing(ManagedField::time)
                        .thenComparing(each -> each.manager().name()))
                .forEach(each -> list.add(each.toJson()));
        if (list.isEmpty()) {
            Meta.of(object).remove("managedFields");
        } else {
            Meta.of(object).set("managedFields", list);
        }
    }

    /**
     * Returns the object without its untracked metadata. The result shares nodes with the argument and must not be
     * modified.
     */
    private static ObjectNode tracked(ObjectNode object) {
        ObjectNode rest = Json.object();
        rest.setAll(object);
        ObjectNode metadata = rest.putObject("metadata");
        if (object.path("metadata") instanceof ObjectNode all) {
            metadata.setAll(all);
            metadata.remove(UNTRACKED);
        }
        return rest;
    }

    /** Like {@link #tracked}, but also drops empty maps and lists from the metadata, as the stored form does. */
    private static ObjectNode stored(ObjectNode object) {
        ObjectNode rest = tracked(object);
        Json.child(rest, "metadata").properties().removeIf(each -> isEmptyContainer(each.getValue()));
        return rest;
    }

    private static boolean isEmptyContainer(JsonNode value) {
        return value.isContainerNode() && value.isEmpty();
    }

    private static final List<String> UNTRACKED = List.of(
            "managedFields",
            "creationTimestamp",
            "uid",
            "resourceVersion",
            "generation",
            "selfLink",
            "deletionTimestamp",
            "deletionGracePeriodSeconds");

    /** No manager owns these fields, so an apply never removes them. */
    private static final List<String> IDENTITY =
            Stream.concat(Stream.of("name", "namespace"), UNTRACKED.stream()).toList();

    private static ObjectNode blank(ObjectNode object) {
        ObjectNode blank = Json.object();
        blank.set("apiVersion", object.path("apiVersion"));
        blank.set("kind", object.path("kind"));
        blank.putObject("metadata");
        return blank;
    }

    private static ObjectNode withIdentity(ObjectNode merged, ObjectNode live) {
        for (String field : IDENTITY) {
            JsonNode value = live.path("metadata").get(field);
            if (value != null) {
                Meta.of(merged).set(field, value);
            }
        }
        return merged;
    }

    private static FieldSet clean(FieldSet set, Writer writer) {
        ignore(set, writer);
        return set;
    }

    /** Drops the fields that cannot be owned, and the spec or status if this endpoint cannot write it. */
    private static void ignore(FieldSet set, Writer writer) {
        set.cut("f:apiVersion");
        set.cut("f:kind");
        set.cut("f:metadata", "f:name");
        set.cut("f:metadata", "f:namespace");
        FieldSet metadata = set.find("f:metadata");
        if (metadata != null && metadata.isMember() && metadata.children().isEmpty()) {
            set.cut("f:metadata");
        }
        if (!writer.type().isCustom()) {
            // Built-in kinds always have these fields, so no manager owns their existence.
            List.of("f:metadata", "f:spec", "f:status").forEach(set::disown);
        }
        if (writer.subresource().equals("status")) {
            set.cut("f:spec");
        } else if (writer.type().hasSubresource("status")) {
            set.cut("f:status");
        }
    }
}
