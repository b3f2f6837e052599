// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

/**
 * The repository of an image reference.
 *
 * @param registry the host and port
 * @param path the path within the registry, without tag or digest
 */
record ImageName(String registry, String path) {
    static final String DEFAULT_REGISTRY = "docker.io";

    static ImageName of(String reference) {
        String name = reference.replaceFirst("@.*$", "").replaceFirst(":[^:/]*$", "");
        int slash = name.indexOf('/');
        String first = slash < 0 ? "" : name.substring(0, slash);
        boolean isHost = first.contains(".") || first.contains(":") || first.equals("localhost");
        if (isHost) {
            return new ImageName(first, name.substring(slash + 1));
        }
        return new ImageName(DEFAULT_REGISTRY, slash < 0 ? "library/" + name : name);
    }
}
