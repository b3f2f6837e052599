// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.volume.VolumeNames;

/** The wording that the plans share. */
final class Sentences {
    static final String RECOVERABLE = "can be brought back for " + VolumeNames.KEPT.toDays() + " days";

    private static final int MAX_NAMED = 10;

    private Sentences() {}

    /** Such as {@code volume 'a'} or {@code volumes 'a', 'b'}. */
    static String named(String noun, List<String> names) {
        return noun
                + (names.size() == 1 ? " " : "s ")
                + names.stream()
                        .sorted()
                        .limit(MAX_NAMED)
                        .map(name -> "'" + name + "'")
                        .collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
    }

    static String objectsAreCharged(String store) {
        return "The data of '" + store + "' is charged as part of the object server's volume until it is erased.";
    }

    /** The progress line that says how to bring a store back. */
    static String undoing(StoreKind kind, String name) {
        return "  to undo this within " + DeletedStore.KEPT.toDays() + " days: statemesh deleted restore " + kind.word()
                + "/" + name;
    }

    static String uidOf(JsonNode object) {
        return object.at("/metadata/uid").asText();
    }

    static String nameOf(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}
