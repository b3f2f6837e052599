// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.resource;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import net.statemesh.kube.embedded.schema.Schema;
import net.statemesh.kube.embedded.store.ObjectKey;
import org.jspecify.annotations.Nullable;

/**
 * One resource in one version.
 *
 * @param subresources names after the object's name, for example {@code status}
 * @param verbs what can be done with it and its collection
 * @param custom the version of a CustomResourceDefinition this comes from; null for built-in kinds
 * @param viewOf the resource whose objects this one shows in another form; null for all that keep their own
 * @param conversion null where versions differ in their names only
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

    /** What every kind can do whose objects are kept. */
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

    /** The same objects under another group and version. */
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

    /** False for kinds that are only answered: reviews, bindings, metrics. */
    public boolean stored() {
        return verbs.equals(STORED);
    }

    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /** {@code plural} or {@code plural.group}: the same for every version and view. */
    public String id() {
        if (viewOf != null) {
            return viewOf.id();
        }
        return group.isEmpty() ? plural : plural + "." + group;
    }

    public ObjectKey key(String namespace, String name) {
        return new ObjectKey(id(), namespaced ? namespace : "", name);
    }

    public boolean isCustom() {
        return custom != null;
    }

    /** In which what is written in this version is stored. */
    public String storedApiVersion() {
        return conversion == null ? apiVersion() : conversion.storedApiVersion();
    }

    public boolean hasSubresource(String name) {
        return subresources.contains(name);
    }
}
