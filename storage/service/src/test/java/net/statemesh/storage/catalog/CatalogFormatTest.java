// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import net.statemesh.block.catalog.Catalog;
import net.statemesh.storage.wire.Json;
import org.junit.jupiter.api.Test;

class CatalogFormatTest {
    private static <T> T read(String json, Class<T> type) {
        return Json.read(json.getBytes(StandardCharsets.UTF_8), type);
    }

    @Test
    void logAndSnapshotOfFormatOneMeanTheSameAsEver() {
        Catalog catalog = new Catalog(List.of());
        """
        {"kind":"Create","volume":"v","sizeBytes":1,"copies":2,"fast":true,"keyCheck":"k","filling":true}
        {"kind":"Place","volume":"v","revision":1,"placed":["a","b"],"leaving":["b"]}
        {"kind":"Acquire","volume":"v","epoch":0,"node":"a","token":3,"attachment":4}
        {"kind":"Grow","volume":"v","sizeBytes":5}
        {"kind":"AddSnapshot","volume":"v","name":"gone"}
        {"kind":"AddSnapshot","volume":"v","name":"kept"}
        {"kind":"RemoveSnapshot","volume":"v","id":1}
        {"kind":"Update","volume":"v","epoch":1,"change":1,"inStep":{"a":6},"cut":[2],"filled":true,"scrubbed":true}
        {"kind":"Remove","volume":"other"}
        """.lines()
                .map(command -> read("{\"atMillis\":8,\"command\":" + command + "}", CatalogMachine.Entry.class))
                .forEach(entry -> catalog.apply(entry.command(), entry.atMillis()));

        assertThat(new CatalogMachine.Content(8, catalog.volumes())).isEqualTo(read("""
            {"foundedAtMillis":8,"volumes":[{"id":"v","revision":9,"sizeBytes":5,"keyCheck":"k","filling":false,"scrubbedAtMillis":8,
              "term":{"epoch":1,"head":"a","token":3,"attachment":4,"change":1},
              "copies":{"wanted":2,"fast":true,"placed":["a","b"],"leaving":["b"],"inStep":{"a":6}},
              "snapshots":{"lastId":2,"all":[{"id":2,"name":"kept","takenAtMillis":8,"sizeBytes":5}]}}]}
            """, CatalogMachine.Content.class));
    }
}
