// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.files.Mount;
import net.statemesh.files.config.ConfigFiles;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.files.config.MountConfig;
import net.statemesh.files.config.ServiceConfig;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import net.statemesh.machine.SystemProgram;
import net.statemesh.s3.S3Access;

/** Two mounts of one file system. What the writer stores, the reader finds in none of its caches. */
record Mounts(String name, Path writer, Path reader) {
    static final String BUCKET = "bench";
    static final S3Access KEYS = new S3Access("us-east-1", "bench-access-key", "bench-secret-key-0123456789");
    private static final long CACHE_BYTES = 1L << 30;

    static FileSystemAccess access(int storePort, String folder) {
        return new FileSystemAccess(
                "http://127.0.0.1:" + storePort + "/" + BUCKET + "/" + folder, KEYS, "benchmark", true);
    }

    /** The processes have the heap that they have in a zone. */
    static Mounts statemesh(Path folder, int storePort, Parts parts) throws IOException, InterruptedException {
        List<String> java = Mount.javaCommand().stream()
                .map(word -> word.startsWith("-Xmx") ? "-Xmx256m" : word)
                .map(word -> word.startsWith("-Xms") ? "-Xms16m" : word)
                .toList();
        FileSystemAccess access = access(storePort, "statemesh");
        int port = FreePorts.one();
        ConfigFiles.write(
                folder.resolve("service.json"),
                new ServiceConfig(folder.resolve("home"), "127.0.0.1:" + port, null, false));
        ConfigFiles.write(folder.resolve("access.json"), access);
        Process service = new ProcessBuilder(
                        Stream.concat(java.stream(), Stream.of("serve", "service.json", "access.json"))
                                .toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        parts.keep(() -> {
            service.destroy();
            service.waitFor();
        });
        String output = service.inputReader(UTF_8).readLine();
        if (output == null || !output.contains("listens on port")) {
            throw new IOException("the metadata service did not start: " + output);
        }
        for (String role : List.of("writer", "reader")) {
            Mount mount = new Mount(folder.resolve(role + "-state"));
            parts.keep(mount::abort);
            mount.start(
                    new MountConfig(
                            folder.resolve(role),
                            "127.0.0.1:" + port,
                            role,
                            folder.resolve(role + "-cache"),
                            CACHE_BYTES,
                            false,
                            0),
                    access,
                    java);
        }
        return new Mounts("statemesh", folder.resolve("writer"), folder.resolve("reader"));
    }

    /** With its defaults, s3fs has stored a file when close(2) returns, as StateMesh has. */
    static Mounts s3fs(Path folder, int storePort, Parts parts) throws IOException, InterruptedException {
        Path keys = folder.resolve("s3fs-keys");
        AtomicFile.write(keys, (KEYS.accessKey() + ":" + KEYS.secretKey()).getBytes(UTF_8), AtomicFile.OWNER_ONLY);
        for (String role : List.of("s3fs-writer", "s3fs-reader")) {
            String point = Files.createDirectory(folder.resolve(role)).toString();
            run(
                    "env",
                    "AWS_EC2_METADATA_DISABLED=true",
                    "s3fs",
                    BUCKET,
                    point,
                    "-o",
                    "use_path_request_style,passwd_file=" + keys + ",url=http://127.0.0.1:" + storePort);
            parts.keep(() -> run("umount", "--lazy", point));
        }
        return new Mounts("s3fs", folder.resolve("s3fs-writer"), folder.resolve("s3fs-reader"));
    }

    static void run(String... command) throws IOException, InterruptedException {
        SystemProgram.Result result = SystemProgram.of(List.of(command)).run();
        if (!result.succeeded()) {
            throw new IOException(String.join(" ", command) + " failed: " + result.output());
        }
    }
}
