// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.resource;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import net.statemesh.kube.embedded.schema.Schema;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;
import org.jspecify.annotations.Nullable;

/**
 * One version of an API resource.
 *
 * @param custom the CRD's version entry, or null for a built-in kind
 * @param viewOf the resource whose stored objects this one presents in another form, or null
 * @param conversion null unless a webhook converts between versions
 */
public record ResourceType(
        String group,
        String version,
        String plural,
        String singular,
        String kind,
        boolean namespaced,
        List<String> shortNames,
        List<String> categories,
        Set<String> subresources,
        List<String> verbs,
        Schema schema,
        @Nullable JsonNode custom,
        @Nullable ResourceType viewOf,
        @Nullable WebhookConversion conversion) {

    /** The verbs of every stored kind. */
    public static final List<String> STORED =
            List.of("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch");

    public ResourceType(
            String group,
            String version,
            String plural,
            String singular,
            String kind,
            boolean namespaced,
            List<String> shortNames,
            List<String> categories,
            Set<String> subresources,
            List<String> verbs,
            Schema schema,
            @Nullable JsonNode custom) {
        this(
                group,
                version,
                plural,
                singular,
                kind,
                namespaced,
                shortNames,
                categories,
                subresources,
                verbs,
                schema,
                custom,
                null,
                null);
    }

    /** Returns a view of the same objects under another group and version. */
    ResourceType viewedAs(String otherGroup, String otherVersion, Schema otherSchema) {
        return new ResourceType(
                otherGroup,
                otherVersion,
                plural,
                singular,
                kind,
                namespaced,
                shortNames,
                categories,
                subresources,
                verbs,
                otherSchema,
                null,
                this,
                null);
    }

    /** Returns false for reviews, bindings and metrics. */
    public boolean stored() {
        return verbs.equals(STORED);
    }

    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /** Returns {@code plural} or {@code plural.group}, which is the same for all versions and views. */
    public String id() {
        if (viewOf != null) {
            return viewOf.id();
        }
        return group.isEmpty() ? plural : plural + "." + group;
    }

    public ObjectKey key(String namespace, String name) {
        return new ObjectKey(id(), namespaced ? namespace : "", name);
    }

    /** Returns the stored object, or fails with status 404. */
    public StoredObject existing(ObjectStore store, ObjectKey key) {
        StoredObject found = store.get(key);
        if (found == null) {
            throw ApiException.notFound(group, plural, key.name());
        }
        return found;
    }

    public boolean isCustom() {
        return custom != null;
    }

    /** Returns the version in which writes to this version are stored. */
    public String storedApiVersion() {
        return conversion == null ? apiVersion() : conversion.storedApiVersion();
    }

    public boolean hasSubresource(String name) {
        return subresources.contains(name);
    }
}
