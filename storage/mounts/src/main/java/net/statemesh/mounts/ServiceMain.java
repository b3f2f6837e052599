// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mounts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.ServicePod;
import net.statemesh.files.FileSystems;
import net.statemesh.files.FilesMain;
import net.statemesh.files.config.ConfigFiles;
import net.statemesh.files.config.Failure;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.config.ServiceConfig;
import net.statemesh.files.model.Quota;

/**
 * The entry point of the metadata service's pod.
 *
 * <ul>
 *   <li>{@code serve QUOTA_BYTES} and {@code rebuild QUOTA_BYTES} run the service.
 *   <li>{@code check} lists a bucket of existing objects, and becomes ready if that works.
 *   <li>{@code probe} tests the bucket's key, because a restarted service becomes ready even with a bad one.
 *   <li>Any other command, such as {@code fsck}, goes to {@link FilesMain} with the running service's address.
 * </ul>
 */
public final class ServiceMain {
    private static final Path TERMINATION_MESSAGE = Path.of("/dev/termination-log");
    private static final Path CONFIG = Path.of("/tmp/service.json");

    private ServiceMain() {}

    public static void main(String[] arguments) throws IOException {
        List<String> words = List.of(arguments);
        try {
            switch (words.getFirst()) {
                case "serve", "rebuild" -> serve(words.getFirst().equals("rebuild"), Long.parseLong(words.get(1)));
                case "check" -> check();
                case "probe" -> System.out.println(new String(ConfigFiles.bytes(probe()), UTF_8));
                default -> System.exit(administer(words));
            }
        } catch (StateMeshException e) {
            String message = String.join(
                    " ",
                    Stream.concat(Stream.of(e.sentence()), e.evidence().stream())
                            .toList());
            System.err.println(e.code() + " " + message);
            Files.writeString(TERMINATION_MESSAGE, message);
            System.exit(exitCode(e.code()));
        }
    }

    /** A restart can cure a failure that is not the user's, such as that of the database. */
    private static int exitCode(ErrorCode code) {
        if (code.equals(FilesErrors.BUCKET)) {
            return ServicePod.EXIT_BUCKET_UNUSABLE;
        }
        return code.kind() == ErrorKind.USER ? ServicePod.EXIT_REJECTED : 1;
    }

    private static void serve(boolean rebuild, long quotaBytes) throws IOException {
        ConfigFiles.write(
                CONFIG,
                new ServiceConfig(
                        Path.of(ServicePod.VOLUME, "home"),
                        "0.0.0.0:" + ServicePod.PORT,
                        new Quota(quotaBytes, 0),
                        rebuild));
        FilesMain.execute(List.of("serve", CONFIG.toString(), ServicePod.ACCESS));
    }

    /** The master stops the pod once it has been ready. */
    private static void check() throws IOException {
        FileSystems.checkReadable(access());
        try (ServerSocket readiness = new ServerSocket(ServicePod.PORT)) {
            while (readiness.isBound()) {
                readiness.accept().close();
            }
        }
    }

    private static Object probe() {
        try {
            return Map.of("content", FileSystems.check(access()));
        } catch (StateMeshException e) {
            return Failure.of(e);
        }
    }

    private static FileSystemAccess access() {
        return ConfigFiles.read(Path.of(ServicePod.ACCESS), FileSystemAccess.class);
    }

    private static int administer(List<String> words) {
        List<String> all = new ArrayList<>(words);
        all.addAll(1, List.of("127.0.0.1:" + ServicePod.PORT, ServicePod.ACCESS));
        return FilesMain.run(all);
    }
}
