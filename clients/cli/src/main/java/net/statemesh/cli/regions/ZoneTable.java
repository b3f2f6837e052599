// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cli.yaml.Encodings;
import net.statemesh.cli.yaml.YamlTree;
import net.statemesh.directory.RegionErrors;

/** The file of {@code regions apply}: a YAML or JSON list of zones. */
final class ZoneTable {
    private static final List<String> FIELDS = List.of("region", "zone", "status", "range");

    record Row(String region, String zone, boolean live, Optional<ZoneAddresses> range) {}

    private ZoneTable() {}

    static List<Row> read(Path file) {
        List<YamlTree> documents;
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(YamlTree.MAX_CHARS);
            if (in.read() >= 0) {
                throw invalid(file + " is larger than " + YamlTree.MAX_CHARS + " bytes.");
            }
            documents = YamlTree.parse(Encodings.text(bytes), file.toString());
        } catch (IOException _) {
            throw invalid(file + " is not a readable file.");
        }
        if (documents.size() != 1 || !documents.getFirst().value().isArray()) {
            throw invalid(file + " must hold one list of zones.");
        }
        Map<String, Row> rows = new LinkedHashMap<>();
        for (JsonNode item : documents.getFirst().value()) {
            String place = file + " line " + documents.getFirst().lineOf("[" + rows.size() + "]") + ": ";
            Row row = row(item, place);
            if (rows.put(row.zone, row) != null) {
                throw invalid(place + "zone " + row.zone + " is listed twice.");
            }
        }
        return List.copyOf(rows.values());
    }

    private static Row row(JsonNode item, String place) {
        item.forEachEntry((field, value) -> {
            if (!FIELDS.contains(field)) {
                throw invalid(place + "the field '" + field + "' is not one of " + String.join(", ", FIELDS) + ".");
            }
            if (!value.isTextual()) {
                throw invalid(place + field + " must be text, not " + value + ".");
            }
        });
        String status = item.path("status").asText("planned");
        if (!Set.of("live", "planned").contains(status)) {
            throw invalid(place + "status '" + status + "' must be live or planned.");
        }
        return new Row(
                RegionErrors.requireName(place + "region", item.path("region").asText()),
                RegionErrors.requireName(place + "zone", item.path("zone").asText()),
                status.equals("live"),
                Optional.ofNullable(item.get("range"))
                        .map(range -> ZoneAddresses.parse(place + "range", range.asText())));
    }

    private static StateMeshException invalid(String sentence) {
        return RegionErrors.error(
                RegionErrors.INVALID,
                sentence,
                "write one line for each zone: - {region: europe, zone: eu-north-1, status: planned}");
    }
}
