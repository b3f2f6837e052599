// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The tags of objects and buckets. */
public final class Tags {
    public static final int MAX_PER_OBJECT = 10;
    public static final int MAX_PER_BUCKET = 50;

    private static final int MAX_KEY_LENGTH = 128;
    private static final int MAX_VALUE_LENGTH = 256;

    private Tags() {}

    /** Parses the {@code x-amz-tagging} header, which has the form of a query string. */
    public static Map<String, String> parseHeader(@Nullable String header) {
        return header == null ? Map.of() : checked(Percent.decodeQuery(header), MAX_PER_OBJECT);
    }

    public static Map<String, String> parseDocument(byte[] document, int max) {
        return parse(Xml.parse(document, "Tagging").only("TagSet").get("TagSet").only("Tag"), max);
    }

    public static Map<String, String> parse(Xml parent, int max) {
        Map<String, String> tags = new HashMap<>();
        for (Xml tag : parent.all("Tag")) {
            String key = tag.only("Key", "Value").get("Key").text();
            if (tags.put(key, tag.get("Value").text()) != null) {
                throw S3Error.INVALID_TAG.with("The tag '" + key + "' occurs more than once.");
            }
        }
        return checked(tags, max);
    }

    public static XmlWriter document(Map<String, String> tags) {
        XmlWriter xml = new XmlWriter("Tagging").open("TagSet");
        tags.forEach((key, value) ->
                xml.open("Tag").add("Key", key).add("Value", value).close());
        return xml;
    }

    private static Map<String, String> checked(Map<String, String> tags, int max) {
        if (tags.size() > max) {
            throw S3Error.INVALID_TAG.with(
                    "The request has " + tags.size() + " tags, but at most " + max + " are allowed.");
        }
        tags.forEach((key, value) -> {
            if (key.isEmpty()
                    || key.length() > MAX_KEY_LENGTH
                    || value.length() > MAX_VALUE_LENGTH
                    || (key + value).chars().anyMatch(Character::isISOControl)) {
                throw S3Error.INVALID_TAG.with("The tag '" + key + "' is invalid. A key has 1 to " + MAX_KEY_LENGTH
                        + " characters and a value at most " + MAX_VALUE_LENGTH + ", without control characters.");
            }
        });
        return new TreeMap<>(tags);
    }
}
