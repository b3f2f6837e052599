// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.util.function.Predicate;

/**
 * The options of a static site.
 *
 * @param singlePage whether unknown paths serve {@code index.html} instead of 404, for client-side routing
 * @param withheld selects the files and folders that are not published, by their relative paths with slashes
 */
public record SiteOptions(boolean singlePage, Predicate<String> withheld) {
    public static final SiteOptions DEFAULTS = new SiteOptions(false, _ -> false);
}
