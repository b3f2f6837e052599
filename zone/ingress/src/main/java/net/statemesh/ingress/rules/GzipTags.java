// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.rules;

/**
 * Entity tags of responses that the router compresses. Different bytes need a different strong tag (RFC 9110, 8.8.3.3).
 * A weak tag would never satisfy {@code If-Match}, so the tag gets a suffix, which is removed again from conditional
 * requests.
 */
public final class GzipTags {
    private static final String SUFFIX = "-sm-gzip\"";

    private GzipTags() {}

    /** The tag of the compressed response. A weak tag stays valid for it. */
    public static String compressed(String tag) {
        if (tag.startsWith("W/")) {
            return tag;
        }
        return tag.length() > 1 && tag.endsWith("\"") ? tag.substring(0, tag.length() - 1) + SUFFIX : "W/" + tag;
    }

    /** Whether a list of tags contains one that {@link #compressed} made. */
    public static boolean areIn(String tags) {
        return tags.contains(SUFFIX);
    }

    /** The list as the backend issued its tags. */
    public static String original(String tags) {
        return tags.replace(SUFFIX, "\"");
    }
}
