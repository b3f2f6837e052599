// SPDX-License-Identifier: Apache-2.0
/**
 * Builds OCI images and pushes them to a registry.
 *
 * <p>There are three ways to get an image: {@link net.statemesh.images.ImageBuilder} packs files without a container
 * runtime, {@link net.statemesh.images.StaticSite} packs a folder of web pages with a web server, and
 * {@link net.statemesh.images.DockerfileBuild} runs buildah. {@link net.statemesh.images.Registry} is the registry
 * client, including token authentication. {@link net.statemesh.images.RegistryStorage} garbage-collects the files of a
 * running registry. Start with {@code Registry}.
 *
 * <p>Plain folders are packed without buildah, which would need a package and a user namespace or root. Builds are
 * reproducible, so a file's modification time derives from its content, and static sites are revalidated by ETag alone.
 */
@NullMarked
package net.statemesh.images;

import org.jspecify.annotations.NullMarked;
