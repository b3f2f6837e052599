// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.objects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import net.statemesh.bench.volumes.Commands;
import net.statemesh.machine.FreePorts;
import net.statemesh.objects.Main;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Permission;
import net.statemesh.zone.plan.bucket.ServerBlueprint;

/** An S3 server on loopback with one bucket. Each is configured to sync a write before it responds. */
record StoreProcess(String name, Process process, int port) implements AutoCloseable {
    static final String BUCKET = "bench";
    /** Garage accepts keys only in this form. */
    static final String ACCESS_KEY = "GK" + randomHex(12);

    static final String SECRET_KEY = randomHex(32);

    /** Runs with the JVM options that it has in a zone. The data goes into {@code folder/data}. */
    static StoreProcess statemesh(Path folder) throws Exception {
        Declaration.Key key = new Declaration.Key(ACCESS_KEY, SECRET_KEY, Map.of(BUCKET, Permission.WRITE), false);
        Path declaration = Files.write(
                Files.createDirectories(folder).resolve("declaration"),
                new Declaration(
                                1,
                                Declaration.DEFAULT_REGION,
                                List.of(),
                                List.of(Declaration.Bucket.named(BUCKET)),
                                List.of(key),
                                List.of())
                        .toJson());
        List<String> inZone = ServerBlueprint.spec("image", "host", List.of(), "")
                .containers()
                .getFirst()
                .command();
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(inZone.subList(1, inZone.indexOf("-cp")));
        command.addAll(List.of(
                "-Dorg.sqlite.tmpdir=" + folder, "-cp", System.getProperty("java.class.path"), Main.class.getName()));
        int port = FreePorts.one();
        return start(
                "statemesh",
                folder,
                port,
                command,
                Map.of(
                        "OBJECTS_DATA",
                        folder.resolve("data").toString(),
                        "OBJECTS_LISTEN",
                        "127.0.0.1:" + port,
                        "OBJECTS_DECLARATION",
                        declaration.toString()),
                () -> "");
    }

    /** SeaweedFS never syncs an S3 write, so its folder has the attribute that makes all writes synchronous. Its first PUT creates the bucket. */
    static StoreProcess seaweedFs(Path folder) throws Exception {
        Path data = Files.createDirectories(folder.resolve("data"));
        Commands.run("chattr", "+S", data);
        Files.writeString(folder.resolve("master.toml"), "[master.volume_growth]\ncopy_1 = 1\n");
        List<String> command = new ArrayList<>(List.of(
                "weed",
                "server",
                "-dir=" + data,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.peers=none",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=100",
                "-s3",
                "-s3.ip.bind=127.0.0.1",
                "-s3.port.iceberg=0"));
        List<String> services = List.of("s3", "master", "volume", "filer");
        List<Integer> ports = FreePorts.several(2 * services.size());
        for (int i = 0; i < services.size(); i++) {
            command.add("-" + services.get(i) + ".port=" + ports.get(2 * i));
            command.add("-" + services.get(i) + ".port.grpc=" + ports.get(2 * i + 1));
        }
        return start(
                "seaweedfs",
                folder,
                ports.getFirst(),
                command,
                Map.of(
                        "AWS_ACCESS_KEY_ID",
                        ACCESS_KEY,
                        "AWS_SECRET_ACCESS_KEY",
                        SECRET_KEY,
                        "AWS_EC2_METADATA_DISABLED",
                        "true"),
                () -> "");
    }

    static StoreProcess garage(Path folder) throws Exception {
        List<Integer> ports = FreePorts.several(2);
        Path config = Files.writeString(Files.createDirectories(folder).resolve("garage.toml"), """
                metadata_dir = "%1$s/meta"
                data_dir = "%1$s/data"
                db_engine = "lmdb"
                metadata_fsync = true
                data_fsync = true
                compression_level = "none"
                replication_factor = 1
                rpc_bind_addr = "127.0.0.1:%2$d"
                rpc_public_addr = "127.0.0.1:%2$d"
                rpc_secret = "%4$s"
                [s3_api]
                s3_region = "us-east-1"
                api_bind_addr = "127.0.0.1:%3$d"
                """.formatted(
                        folder, ports.getLast(), ports.getFirst(), randomHex(32)));
        return start(
                "garage",
                folder,
                ports.getFirst(),
                List.of("garage", "-c", config.toString(), "server"),
                Map.of("RUST_LOG", "warn"),
                () -> {
                    String node = retry(() -> Commands.run("garage", "-c", config, "node", "id", "-q"))
                            .substring(0, 16);
                    retry(() ->
                            Commands.run("garage", "-c", config, "layout", "assign", "-z", "zone", "-c", "10G", node));
                    Commands.run("garage", "-c", config, "layout", "apply", "--version", "1");
                    Commands.run("garage", "-c", config, "key", "import", "--yes", ACCESS_KEY, SECRET_KEY);
                    Commands.run("garage", "-c", config, "bucket", "create", BUCKET);
                    return Commands.run(
                            "garage",
                            "-c",
                            config,
                            "bucket",
                            "allow",
                            "--read",
                            "--write",
                            BUCKET,
                            "--key",
                            ACCESS_KEY);
                });
    }

    /** Returns when the server has stored the object {@code first}. */
    private static StoreProcess start(
            String name,
            Path folder,
            int port,
            List<String> command,
            Map<String, String> variables,
            Callable<String> setUp)
            throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        builder.environment().putAll(variables);
        StoreProcess store = new StoreProcess(name, builder.start(), port);
        try {
            setUp.call();
            retry(() -> {
                try (S3Socket socket = new S3Socket(port)) {
                    return socket.send(S3Socket.sign(port, "PUT", "/first", 1), 1);
                }
            });
            return store;
        } catch (Exception e) {
            store.close();
            throw new IOException(name + " did not start: " + e + "\n" + Files.readString(folder.resolve("log")), e);
        }
    }

    /** Repeats a step of a start until it succeeds, for at most two minutes. */
    private static <T> T retry(Callable<T> step) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (true) {
            try {
                return step.call();
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                Thread.sleep(250);
            }
        }
    }

    Duration cpu() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** The field is VmRSS for the resident memory, or VmHWM for its peak. */
    double memoryMebibytes(String field) throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
                .filter(line -> line.startsWith(field))
                .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
                .findFirst()
                .orElseThrow();
    }

    private static String randomHex(int bytes) {
        byte[] random = new byte[bytes];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
