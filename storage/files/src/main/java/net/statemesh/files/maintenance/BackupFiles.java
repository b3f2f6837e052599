// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.maintenance;

import java.io.IOException;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.metadata.Row;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Cbor;
import net.statemesh.files.store.ObjectStore;
import net.statemesh.files.store.Sealer;

/** The objects of metadata backups. Each is CBOR, sealed under its own name. */
record BackupFiles(ObjectStore store, Sealer sealer) {
    private static final int MAX_BYTES = 32 << 20;

    record Index(List<Bytes> parts) {}

    record Part(List<Row> rows) {}

    void write(String name, Object content) throws IOException {
        store.put(name, sealer.sealSalted(name, Cbor.encode(content).array()));
    }

    <T> T read(String name, Class<T> type) throws IOException {
        return store.get(name, MAX_BYTES)
                .flatMap(stored -> sealer.openSalted(name, stored))
                .map(plain -> Cbor.decode(new Bytes(plain), type))
                .orElseThrow(() -> damaged("the object " + name + " is missing or damaged"));
    }

    static StateMeshException damaged(String evidence) {
        return new StateMeshException(
                FilesErrors.DAMAGED_BACKUP,
                "The newest metadata backup in the bucket is incomplete.",
                List.of(evidence, "nothing was changed"),
                List.of(
                        "restore that object",
                        "or delete the objects in metadata/indexes/ from that number on, to rebuild an earlier state"));
    }
}
