// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Logs;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.RemoteCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code apps copy} copies files to or from a replica, using the container's tar. */
@Command(mixinStandardHelpOptions = true)
public final class Copy implements Callable<Integer> {
    /**
     * Keeps the command alive until it reads a line. Kubernetes may drop output that is in flight when a command exits,
     * and still report success (kubernetes#60140).
     */
    private static final List<String> WAIT_FOR_LINE = List.of("sh", "-c", "\"$@\" && read -r _", "sh");

    private static final int NO_SUCH_COMMAND = 127;

    private final Session session;

    @Parameters(index = "0", paramLabel = "FROM", description = "Local path, or NAME:/path of an application.")
    private String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "Local folder, or NAME:/folder of an application.")
    private String to = "";

    @Mixin
    private final Target target = new Target();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    /** {@code NAME:/path}. */
    private record Remote(String application, String path) {}

    public Copy(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        Remote source = remote(from);
        Remote sink = remote(to);
        if ((source == null) == (sink == null)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "One of FROM and TO must be in an application: NAME:/path.",
                    List.of("FROM is '" + from + "', TO is '" + to + "'"),
                    List.of("statemesh apps copy ./site shop:/tmp", "statemesh apps copy shop:/etc/hosts ."));
        }
        try (ApiClient api = session.api()) {
            Applications applications = new Applications(api, project.name(session));
            if (sink != null) {
                up(applications, Path.of(from), sink);
            } else if (source != null) {
                down(applications, source, Path.of(to));
            }
        }
        return 0;
    }

    private void up(Applications applications, Path local, Remote sink) throws IOException {
        if (!Files.exists(local)) {
            throw new StateMeshException(CliErrors.LOCAL_FILE, "'" + local + "' does not exist.", "check the path");
        }
        ByteArrayOutputStream stderr = new ByteArrayOutputStream();
        try (CountedInput archive = CountedInput.of(out -> TarCopy.pack(local, out))) {
            RemoteCommand.Call call = call(
                    applications,
                    replica(applications, sink),
                    archive.commandFor(List.of("tar", "-xpf", "-", "-C", sink.path())));
            try (RemoteCommand remote =
                            RemoteCommand.start(applications.api(), call, OutputStream.nullOutputStream(), stderr);
                    InputStream content = archive.open()) {
                remote.send(content);
                requireSuccess(remote.exitCode(), stderr, sink, "sh and tar (busybox has both)");
            }
        }
        long files = TarCopy.count(local);
        session.console()
                .done("copied  " + Words.count(files, "file") + " to " + sink.application() + ":" + sink.path());
    }

    private void down(Applications applications, Remote source, Path folder) throws IOException {
        String path = source.path().endsWith("/") && source.path().length() > 1
                ? source.path().substring(0, source.path().length() - 1)
                : source.path();
        int slash = path.lastIndexOf('/');
        String parent = slash == 0 ? "/" : path.substring(0, slash);
        String last = path.substring(slash + 1).isEmpty() ? "." : path.substring(slash + 1);
        List<String> tar = List.of("tar", "-cf", "-", "-C", parent, "--", last);
        long files = fetch(
                applications,
                source,
                replica(applications, source),
                Stream.concat(WAIT_FOR_LINE.stream(), tar.stream()).toList(),
                folder);
        session.console().done("copied  " + Words.count(files, "file") + " to " + folder);
    }

    /**
     * A download skips and reports symbolic links whose target is absolute, is outside the destination folder, or has
     * {@code ..} after a name. It fails on a hard link to a file outside that folder.
     */
    private long fetch(Applications applications, Remote source, Logs.Source replica, List<String> command, Path folder)
            throws IOException {
        ByteArrayOutputStream stderr = new ByteArrayOutputStream();
        RemoteCommand.Call call = call(applications, replica, command);
        try (Unpacking unpacking = new Unpacking(
                        folder,
                        link -> session.console()
                                .progress("  skipped: " + link + ", which may point outside the destination folder"));
                RemoteCommand remote = RemoteCommand.start(applications.api(), call, unpacking.input(), stderr)) {
            unpacking.whenOver(() -> remote.pump(new ByteArrayInputStream(new byte[] {'\n'})));
            int code = remote.exitCode();
            if (code == NO_SUCH_COMMAND && command.getFirst().equals("sh")) { // An image may have tar but no shell.
                return fetch(
                        applications, source, replica, command.subList(WAIT_FOR_LINE.size(), command.size()), folder);
            }
            requireSuccess(code, stderr, source, "tar");
            return unpacking.finish();
        }
    }

    private Logs.Source replica(Applications applications, Remote place) {
        return target.choose(applications, applications.find(place.application()));
    }

    private static RemoteCommand.Call call(Applications applications, Logs.Source source, List<String> command) {
        return new RemoteCommand.Call(applications.project(), source.pod(), source.container(), command, true, false);
    }

    private static void requireSuccess(int code, ByteArrayOutputStream stderr, Remote place, String needs) {
        if (code != 0) {
            throw new StateMeshException(
                    ClientErrors.INVALID,
                    "tar in '" + place.application() + "' exited with code " + code + " at '" + place.path() + "'.",
                    stderr.toString(StandardCharsets.UTF_8).lines().limit(20).toList(),
                    List.of("check the path in the container", "the container needs " + needs));
        }
    }

    private static @Nullable Remote remote(String text) {
        int colon = text.indexOf(':');
        boolean remote = colon > 0 && colon + 1 < text.length() && text.charAt(colon + 1) == '/';
        return remote ? new Remote(text.substring(0, colon), text.substring(colon + 1)) : null;
    }
}
