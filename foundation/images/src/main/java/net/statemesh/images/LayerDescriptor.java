// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

/**
 * Identifies a packed layer in a manifest and configuration.
 *
 * @param digest the digest of the compressed bytes
 * @param diffId the digest of the tar archive
 * @param sizeBytes the compressed size
 */
record LayerDescriptor(Digest digest, Digest diffId, long sizeBytes) {}
