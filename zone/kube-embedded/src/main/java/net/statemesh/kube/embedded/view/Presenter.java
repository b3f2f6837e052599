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

/** Turns objects of one resource into the bytes of an answer, in the version and form the client asked for. */
public final class Presenter {
    /** Objects of a list that are converted together: a webhook's answer has to hold them, in their new form. */
    private static final int BATCH_BYTES = 1 << 20;

    private final ResourceCall call;
    private final Versions versions;
    private final ResourceType type;
    private final @Nullable Conversion conversion;
    private final Form form;
    private final Table table;
    private final InstantSource clock;

    /** For kinds that no webhook converts. */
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
     * A list, piece by piece, so that few objects are in memory for it.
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

    /** Of the first object, or of as many as a webhook converts at once. */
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

    /** Whether showing an object may take a webhook's time. Metadata need none, so that controllers clean up while it is away. */
    public boolean mayWait() {
        return form != Form.METADATA && type.conversion() != null;
    }

    public byte[] one(StoredObject object) {
        return shares(object) ? object.json() : Json.bytes(present(object.tree()));
    }

    /** An object that is not (yet) stored, for example of a dry run. */
    public JsonNode present(ObjectNode tree) {
        return switch (form) {
            case WHOLE -> inVersion(tree);
            case METADATA -> Table.metadata(tree);
            case TABLE ->
                table.head(Json.object().put("resourceVersion", Meta.resourceVersion(tree)))
                        .set("rows", Json.array().add(row(tree)));
        };
    }

    /** One line of a watch response. */
    public byte[] frame(Change change, EventType event) {
        return shares(change.object())
                ? change.frame(event)
                : EventType.frame(event.name(), Json.bytes(present(change.shown(event))));
    }

    /** A synthetic ADDED line for an object that existed before the watch. */
    public byte[] added(StoredObject object) {
        return EventType.frame("ADDED", one(object));
    }

    /** The columns of a view are those of the stored form. */
    private ObjectNode row(ObjectNode tree) {
        ObjectNode shown = inVersion(tree);
        return table.row(conversion == null ? shown : tree, shown, clock.instant());
    }

    private boolean shares(StoredObject object) {
        return form == Form.WHOLE && conversion == null && (!type.isCustom() || isCurrent(object.tree()));
    }

    /** In the version that was asked for, with the defaults that its definition has now. */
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
