// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.ConfigFiles;
import net.statemesh.files.config.Failure;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.config.MountFolder;
import net.statemesh.files.config.ServiceConfig;
import net.statemesh.files.model.Quota;

/**
 * The entry point of the metadata service, of a mount's daemon, and of the administrative commands, which print JSON.
 */
public final class FilesMain {
    private static final String USAGE =
            "serve SERVICE.json ACCESS.json, daemon STATE-FOLDER, or status|backup|quota|fsck|gc HOST:PORT ACCESS.json ...";
    private static final String LOG_FORMAT = "java.util.logging.SimpleFormatter.format";

    private FilesMain() {}

    public static void main(String[] args) {
        if (System.getProperty(LOG_FORMAT) == null) {
            System.setProperty(LOG_FORMAT, "%1$tFT%1$tT.%1$tL %4$s %5$s%6$s%n");
        }
        System.exit(run(List.of(args)));
    }

    /**
     * Returns the exit code. A failure is printed as the JSON of a {@link Failure}, and as text on the error stream.
     */
    public static int run(List<String> args) {
        try {
            execute(args);
            return 0;
        } catch (StateMeshException e) {
            print(Failure.of(e));
            System.err.println(e.code() + ": " + e.sentence() + " " + String.join("; ", e.evidence()));
            return e.code().kind().exitCode();
        }
    }

    public static void execute(List<String> args) {
        // The JDK keeps only five idle connections to a host, fewer than read-ahead uses.
        System.getProperties().putIfAbsent("http.maxConnections", "32");
        try {
            switch (argument(args, 0)) {
                case "serve" ->
                    new ServiceProcess(ConfigFiles.read(Path.of(argument(args, 1)), ServiceConfig.class), access(args))
                            .run();
                case "daemon" -> new MountDaemon(new MountFolder(Path.of(argument(args, 1)))).run();
                case "status", "backup", "quota", "fsck", "gc" -> print(administer(args));
                default -> throw FilesErrors.config("The command", args.getFirst(), USAGE);
            }
        } catch (IOException | InterruptedException e) {
            throw new StateMeshException(
                    args.getFirst().equals("daemon") ? FilesErrors.MOUNT : FilesErrors.SERVICE,
                    "The command " + args.getFirst() + " failed.",
                    List.of(e.toString()),
                    List.of("check the free space and the permissions of its folder, and its port"),
                    e);
        }
    }

    private static Object administer(List<String> args) {
        try (FileSystemAdmin admin = FileSystemAdmin.connect(access(args), argument(args, 1))) {
            switch (args.getFirst()) {
                case "fsck" -> {
                    return admin.fsck(argument(args, 3), args.contains("--read-data"), args.contains("--repair"));
                }
                case "gc" -> {
                    return admin.gc(args.contains("--dry-run"), Duration.ofSeconds(number(args, 3)));
                }
                case "quota" -> admin.setQuota(new Quota(number(args, 3), number(args, 4)));
                case "backup" -> admin.backUp();
                default -> {}
            }
            return admin.status();
        }
    }

    private static FileSystemAccess access(List<String> args) {
        return ConfigFiles.read(Path.of(argument(args, 2)), FileSystemAccess.class);
    }

    private static String argument(List<String> args, int index) {
        if (index >= args.size()) {
            throw FilesErrors.config("The command", String.join(" ", args), USAGE);
        }
        return args.get(index);
    }

    private static long number(List<String> args, int index) {
        if (!argument(args, index).matches("\\d{1,18}")) {
            throw FilesErrors.config("Argument " + index, args.get(index), "a number of 0 or more");
        }
        return Long.parseLong(args.get(index));
    }

    private static void print(Object result) {
        System.out.println(new String(ConfigFiles.bytes(result), UTF_8));
    }
}
