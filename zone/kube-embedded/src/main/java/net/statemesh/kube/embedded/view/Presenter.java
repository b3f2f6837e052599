// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.schema.Defaults;
import net.statemesh.kube.embedded.store.Change;
import net.statemesh.kube.embedded.store.EventType;
import net.statemesh.kube.embedded.store.StoredObject;
import net.statemesh.kube.embedded.table.Table;
import org.jspecify.annotations.Nullable;

/**
 * Serializes objects for one request or watch, in the version and form that the client requested. Results may be shared
 * with the store and must not be modified.
 */
public final class Presenter {
    /** The size of a conversion batch. The converted objects must fit in one webhook response. */
    private static final int BATCH_BYTES = 1 << 20;

    private final ResourceCall call;
    private final Versions versions;
    private final ResourceType type;
    private final @Nullable Conversion conversion;
    private final Form form;
    private final Table table;
    private final InstantSource clock;

    public Presenter(ResourceCall call, InstantSource clock) {
        this(call, Versions.RENAMING, clock);
    }

    public Presenter(ResourceCall call, Versions versions, InstantSource clock) {
        this.call = call;
        this.versions = versions;
        this.type = call.type();
        this.conversion = Conversion.of(type);
        this.form = Form.of(call.http().header("Accept"));
        this.table = new Table(type, call.http().parameter("includeObject"));
        this.clock = clock;
    }

    /**
     * Writes a list incrementally, to bound memory use.
     *
     * @param metadata resourceVersion, continue and remainingItemCount
     */
    public void list(List<StoredObject> objects, ObjectNode metadata, Consumer<byte[]> out) {
        ObjectNode head;
        String items;
        if (form == Form.TABLE) {
            head = table.head(metadata);
            items = "rows";
        } else {
            boolean whole = form == Form.WHOLE;
            head = Json.object()
                    .put("kind", whole ? type.kind() + "List" : "PartialObjectMetadataList")
                    .put("apiVersion", whole ? type.apiVersion() : "meta.k8s.io/v1");
            head.set("metadata", metadata);
            items = "items";
        }
        byte[] start = Json.bytes(head);
        out.accept(Arrays.copyOf(start, start.length - 1));
        out.accept((",\"" + items + "\":[").getBytes(StandardCharsets.UTF_8));
        int done = 0;
        while (done < objects.size()) {
            for (byte[] item : nextItems(objects.subList(done, objects.size()))) {
                if (done++ > 0) {
                    out.accept(new byte[] {','});
                }
                out.accept(item);
            }
        }
        out.accept("]}\n".getBytes(StandardCharsets.UTF_8));
    }

    /** Serializes the next object, or the next batch if a webhook converts them. */
    private List<byte[]> nextItems(List<StoredObject> rest) {
        if (!mayWait()) {
            return List.of(form == Form.TABLE ? Json.bytes(row(rest.getFirst().tree())) : one(rest.getFirst()));
        }
        List<ObjectNode> batch = new ArrayList<>();
        long bytes = 0;
        for (StoredObject each : rest) {
            bytes += each.json().length;
            if (bytes > BATCH_BYTES && !batch.isEmpty()) {
                break;
            }
            batch.add(each.tree());
        }
        return versions.in(call, type.apiVersion(), batch).stream()
                .map(each -> Json.bytes(form == Form.TABLE ? row(each) : present(each)))
                .toList();
    }

    /**
     * Returns whether serializing may block on a conversion webhook. Metadata needs none, so controllers can clean up
     * while the webhook is down.
     */
    public boolean mayWait() {
        return form != Form.METADATA && type.conversion() != null;
    }

    public byte[] one(StoredObject object) {
        return shares(object) ? object.json() : Json.bytes(present(object.tree()));
    }

    /** Presents a tree, which need not be stored. */
    public JsonNode present(ObjectNode tree) {
        return switch (form) {
            case WHOLE -> inVersion(tree);
            case METADATA -> Table.metadata(tree);
            case TABLE ->
                table.head(Json.object().put("resourceVersion", Meta.resourceVersion(tree)))
                        .set("rows", Json.array().add(row(tree)));
        };
    }

    public byte[] frame(Change change, EventType event) {
        return shares(change.object())
                ? change.frame(event)
                : EventType.frame(event.name(), Json.bytes(present(change.shown(event))));
    }

    /** Returns a synthetic ADDED event for an object that existed before the watch. */
    public byte[] added(StoredObject object) {
        return EventType.frame("ADDED", one(object));
    }

    /** A view uses the columns of the stored form. */
    private ObjectNode row(ObjectNode tree) {
        ObjectNode shown = inVersion(tree);
        return table.row(conversion == null ? shown : tree, shown, clock.instant());
    }

    private boolean shares(StoredObject object) {
        return form == Form.WHOLE && conversion == null && (!type.isCustom() || isCurrent(object.tree()));
    }

    /** Converts to the requested version and applies the CRD's current defaults. */
    private ObjectNode inVersion(ObjectNode tree) {
        if (conversion != null) {
            ObjectNode shown = tree.deepCopy().put("apiVersion", type.apiVersion());
            conversion.show(shown);
            return shown;
        }
        if (!type.isCustom() || isCurrent(tree)) {
            return tree;
        }
        ObjectNode current =
                Json.text(tree, "apiVersion").equals(type.apiVersion()) ? tree.deepCopy() : versions.asked(call, tree);
        Defaults.apply(current, type.schema());
        return current;
    }

    private boolean isCurrent(ObjectNode tree) {
        return Json.text(tree, "apiVersion").equals(type.apiVersion()) && !Defaults.areMissing(tree, type.schema());
    }
}
