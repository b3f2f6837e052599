// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

/**
 * The options of a static site.
 *
 * @param singlePage whether unknown paths serve {@code index.html} instead of 404, for client-side routing
 */
public record SiteOptions(boolean singlePage) {
    public static final SiteOptions DEFAULTS = new SiteOptions(false);
}
