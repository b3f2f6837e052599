// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.util.List;

/**
 * What a registry says about an image without sending its layers.
 *
 * @param digest of the index, or of the manifest if there is no index
 * @param volumes the paths that it declares with {@code VOLUME}
 */
public record ImageSummary(Digest digest, List<String> volumes) {}
