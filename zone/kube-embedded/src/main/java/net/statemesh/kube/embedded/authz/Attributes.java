// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.authz;

import net.statemesh.kube.embedded.request.ResourcePath;

/**
 * The action to authorize, on a resource or a non-resource path.
 *
 * @param path the path of a non-resource request, or empty
 * @param selectedNode the node to which a field selector restricts a pod list or watch, or empty
 */
public record Attributes(
        String verb,
        String group,
        String version,
        String resource,
        String subresource,
        String namespace,
        String name,
        String path,
        String selectedNode) {

    public Attributes(
            String verb,
            String group,
            String version,
            String resource,
            String subresource,
            String namespace,
            String name,
            String path) {
        this(verb, group, version, resource, subresource, namespace, name, path, "");
    }

    public static Attributes of(String verb, ResourcePath at) {
        return new Attributes(
                verb, at.group(), at.version(), at.resource(), at.subresource(), at.namespace(), at.name(), "");
    }

    public static Attributes ofPath(String verb, String path) {
        return new Attributes(verb, "", "", "", "", "", "", path);
    }

    /**
     * Returns a copy in which {@code name} and {@code selectedNode} are both replaced. An empty argument clears its
     * field, which means that the request is not limited to one object or one node.
     */
    public Attributes selecting(String objectName, String nodeName) {
        return new Attributes(verb, group, version, resource, subresource, namespace, objectName, path, nodeName);
    }

    public boolean onResource() {
        return path.isEmpty();
    }

    public String fullResource() {
        return subresource.isEmpty() ? resource : resource + "/" + subresource;
    }
}
