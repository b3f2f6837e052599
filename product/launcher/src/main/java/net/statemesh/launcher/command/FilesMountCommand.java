// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.store.FileSystemErrors;
import net.statemesh.cli.store.ProjectFileSystems;
import net.statemesh.files.Mount;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.files.config.MountConfig;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.machine.FileOwner;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;
import net.statemesh.node.state.PrivateFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code files mount}: mounts a file system on this machine until the command is interrupted. */
@Command(
        mixinStandardHelpOptions = true,
        footer = "%nThe command needs root and /dev/fuse. It unmounts the folder when it is interrupted.")
public final class FilesMountCommand implements Callable<Integer> {
    private static final long CACHE_BYTES = 1L << 30;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the file system.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "FOLDER", description = "An empty folder on this machine.")
    private Path folder = Path.of("");

    @Option(names = "--read-only", description = "Mount it read-only.")
    private boolean readOnly;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    private final Session session;

    public FilesMountCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (ApiClient api = session.api()) {
            ProjectFileSystems fileSystems = new ProjectFileSystems(api, project.name(session));
            fileSystems.findReady(name);
            checkMachine();
            Map<String, String> secret = fileSystems
                    .secret(FileSystemNames.mountSecret(name))
                    .orElseThrow(() -> new StateMeshException(
                            FileSystemErrors.UNAVAILABLE,
                            "The Secret of '" + name + "' is being recreated.",
                            List.of(),
                            List.of("run the command again")));
            try (RoleLife life = new RoleLife();
                    ServiceTunnels tunnels = new ServiceTunnels(api.who(), fileSystems.project());
                    Parts cleanUp = new Parts()) {
                Path state = Files.createTempDirectory(Path.of("/run"), "statemesh-mount-");
                cleanUp.keep(() -> PrivateFiles.removeTree(state));
                Path cache = Files.createTempDirectory(Path.of("/var/tmp"), "statemesh-mount-");
                cleanUp.keep(() -> PrivateFiles.removeTree(cache));
                String service = secret.getOrDefault(FileSystemNames.SERVICE, "");
                Mount mount = new Mount(state);
                mount.start(
                        new MountConfig(
                                folder.toRealPath(),
                                service.isEmpty() ? "" : tunnels.reach(service),
                                "cli",
                                cache,
                                CACHE_BYTES,
                                readOnly || service.isEmpty(),
                                0),
                        access(secret, tunnels),
                        Mount.javaCommand());
                cleanUp.keep(() -> unmount(mount));
                session.console().done("mounted  " + name + " at " + folder + "; press Ctrl-C to unmount it");
                life.untilSignalled();
            }
        }
        return 0;
    }

    private void checkMachine() throws IOException {
        if (!FileOwner.isRoots(Path.of("/proc/self").toRealPath())) {
            throw new StateMeshException(
                    FileSystemErrors.INVALID,
                    "Mounting a file system needs root.",
                    List.of(),
                    List.of("run the command with sudo"));
        }
        if (!Files.isDirectory(folder) || !isEmpty(folder)) {
            throw new StateMeshException(
                    FileSystemErrors.INVALID,
                    "FOLDER is '" + folder + "': the accepted value is an empty folder.",
                    List.of(),
                    List.of("create one with mkdir"));
        }
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.findAny().isEmpty();
        }
    }

    private static FileSystemAccess access(Map<String, String> secret, ServiceTunnels tunnels) throws IOException {
        FileSystemAccess stored =
                Json.standard().readValue(secret.getOrDefault(FileSystemNames.ACCESS, ""), FileSystemAccess.class);
        URI url = URI.create(stored.url());
        String reached = url.getScheme() + "://" + tunnels.reach(url.getRawAuthority()) + url.getRawPath();
        return new FileSystemAccess(reached, stored.s3(), stored.passphrase(), true);
    }

    /** The tunnels end with this process, so a mount that is busy cannot stay. */
    private void unmount(Mount mount) throws IOException, InterruptedException {
        try {
            mount.stop();
        } catch (StateMeshException e) {
            session.console()
                    .progress("  ! " + e.sentence()
                            + " It is unmounted by force, and programs that still use it get errors.");
            mount.abort();
        }
    }
}
