// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.resource;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.kube.embedded.schema.BuiltinTypes;
import org.jspecify.annotations.Nullable;

/**
 * The served resources, built-in and custom. A CRD change swaps the whole index, so readers see a consistent state
 * without locking.
 */
public final class ResourceRegistry {
    private final BuiltinTypes types = BuiltinTypes.load();
    private final List<ResourceType> builtin = BuiltinResources.of(types);
    private final Map<String, List<ResourceType>> custom = new LinkedHashMap<>();
    private volatile Map<String, ResourceType> byPath = index();

    public BuiltinTypes types() {
        return types;
    }

    public @Nullable ResourceType find(String group, String version, String plural) {
        return byPath.get(group + "/" + version + "/" + plural);
    }

    /** Returns any version of a resource. */
    public @Nullable ResourceType find(String group, String plural) {
        return byPath.values().stream()
                .filter(each -> each.group().equals(group) && each.plural().equals(plural))
                .findFirst()
                .orElse(null);
    }

    /** Returns any version of a stored resource, by {@link ResourceType#id}. */
    public @Nullable ResourceType byId(String id) {
        return byPath.values().stream()
                .filter(each -> each.stored() && each.id().equals(id))
                .findFirst()
                .orElse(null);
    }

    public @Nullable ResourceType findKind(String apiVersion, String kind) {
        return byPath.values().stream()
                .filter(each ->
                        each.apiVersion().equals(apiVersion) && each.kind().equals(kind))
                .findFirst()
                .orElse(null);
    }

    public ResourceType builtin(String group, String plural) {
        ResourceType found = find(group, plural);
        if (found == null) {
            throw new IllegalStateException("no built-in resource " + plural + "." + group);
        }
        return found;
    }

    /** Returns all resources, built-in ones first. */
    public List<ResourceType> all() {
        return List.copyOf(byPath.values());
    }

    /** Returns one version of each stored resource. */
    public List<ResourceType> storedOnce() {
        Map<String, ResourceType> once = new LinkedHashMap<>();
        byPath.values().stream().filter(ResourceType::stored).forEach(each -> once.putIfAbsent(each.id(), each));
        return List.copyOf(once.values());
    }

    /** Replaces the served versions of a CRD. An empty list removes it. */
    public synchronized void setCustom(String definition, List<ResourceType> versions) {
        if (versions.isEmpty()) {
            custom.remove(definition);
        } else {
            custom.put(definition, List.copyOf(versions));
        }
        byPath = index();
    }

    private Map<String, ResourceType> index() {
        List<ResourceType> all = new ArrayList<>(builtin);
        custom.values().forEach(all::addAll);
        Map<String, ResourceType> index = new LinkedHashMap<>();
        all.forEach(each -> index.put(each.group() + "/" + each.version() + "/" + each.plural(), each));
        return index;
    }
}
