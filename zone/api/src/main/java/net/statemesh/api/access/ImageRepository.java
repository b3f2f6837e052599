// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.access;

/**
 * A repository of the zone's registry. Unless it {@link #isShared}, the first path component names the project that
 * owns it: {@code shop/web} belongs to {@code shop}. The registry's token service and the node agent enforce this
 * ownership.
 *
 * @param path without registry, tag and digest
 */
public record ImageRepository(String path) {
    /**
     * The RBAC resource, in the group {@code statemesh.net}, that stands for repositories. The API server stores no
     * objects of it.
     */
    public static final String RESOURCE = "images";

    /** The RBAC verb that allows a pull. */
    public static final String PULL = "get";

    /** The RBAC verb that allows a push. */
    public static final String PUSH = "create";

    /**
     * The user name with which a node pulls on behalf of a pod. The password is {@code NAMESPACE/POD} and is not
     * secret: the node's client certificate authenticates the request.
     */
    public static final String POD_USER = "statemesh-pod";

    /** Creating a ConfigMap of this name makes every registry remove the project's unused images once. */
    public static final String PRUNE_REQUEST = "statemesh-prune-images";

    /** If this key of the request is {@code true}, images that only releases name are unused too. */
    public static final String PRUNE_RELEASES = "releases";

    private static final String PAUSE = "statemesh/pause";

    /**
     * Whether the repository belongs to no project, as do the pause image of pod sandboxes and paths with one
     * component. Any user or pod may pull it.
     */
    public boolean isShared() {
        return path.equals(PAUSE) || path.indexOf('/') < 0;
    }

    /** The project that owns it; empty for a shared repository. */
    public String project() {
        return isShared() ? "" : path.substring(0, path.indexOf('/'));
    }

    /** Its name within the project, as the {@code resourceNames} of an RBAC rule have it. */
    public String name() {
        return isShared() ? path : path.substring(path.indexOf('/') + 1);
    }

    /** Whether pods of this namespace may use it without a role binding. */
    public boolean isOpenTo(String namespace) {
        return isShared() || project().equals(namespace);
    }
}
