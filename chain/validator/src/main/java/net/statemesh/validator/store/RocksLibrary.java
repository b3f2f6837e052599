// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads RocksDB's native library and deletes the unpacked file. By default, every killed process would leave 15 MB
 * behind.
 */
final class RocksLibrary {
    private static boolean isLoaded;

    private RocksLibrary() {}

    static synchronized void load() throws IOException {
        if (isLoaded) {
            return;
        }
        String place = System.getenv().getOrDefault("ROCKSDB_SHAREDLIB_DIR", System.getProperty("java.io.tmpdir"));
        Path folder = Files.createTempDirectory(Path.of(place), "statemesh-rocksdb-");
        try {
            NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
            RocksDB.loadLibrary();
            isLoaded = true;
        } finally {
            try (DirectoryStream<Path> unpacked = Files.newDirectoryStream(folder)) {
                for (Path file : unpacked) {
                    Files.delete(file);
                }
            }
            Files.delete(folder);
        }
    }
}
