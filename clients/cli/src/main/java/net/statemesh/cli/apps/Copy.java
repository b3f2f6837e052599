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

/** {@code apps copy}: files and folders into a replica and out of it, by the tar of the container. */
@Command(mixinStandardHelpOptions = true)
public final class Copy implements Callable<Integer> {
    /** Kubernetes may drop what is on its way when a command ends, and report success (kubernetes#60140). This one ends when a line tells it to. */
    private static final List<String> UNTIL_TOLD = List.of("sh", "-c", "\"$@\" && read -r _", "sh");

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
            throw new StateMeshException(
                    CliErrors.LOCAL_FILE, "'" + local + "' does not exist.", List.of(), List.of("check the path"));
        }
        ByteArrayOutputStream complaints = new ByteArrayOutputStream();
        try (CountedInput archive = CountedInput.of(out -> TarCopy.pack(local, out))) {
            RemoteCommand.Call call = call(
                    applications,
                    replica(applications, sink),
                    archive.commandFor(List.of("tar", "-xpf", "-", "-C", sink.path())));
            try (RemoteCommand remote =
                            RemoteCommand.start(applications.api(), call, OutputStream.nullOutputStream(), complaints);
                    InputStream content = archive.open()) {
                remote.send(content);
                requireSuccess(remote.exitCode(), complaints, sink, "sh and tar (busybox has both)");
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
                Stream.concat(UNTIL_TOLD.stream(), tar.stream()).toList(),
                folder);
        session.console().done("copied  " + Words.count(files, "file") + " to " + folder);
    }

    private long fetch(Applications applications, Remote source, Logs.Source replica, List<String> command, Path folder)
            throws IOException {
        ByteArrayOutputStream complaints = new ByteArrayOutputStream();
        RemoteCommand.Call call = call(applications, replica, command);
        try (Unpacking unpacking = new Unpacking(
                        folder,
                        link -> session.console().progress("  left out: " + link + ", which leads out of the copy"));
                RemoteCommand remote = RemoteCommand.start(applications.api(), call, unpacking.input(), complaints)) {
            unpacking.whenOver(() -> remote.pump(new ByteArrayInputStream(new byte[] {'\n'})));
            int code = remote.exitCode();
            if (code == NO_SUCH_COMMAND && command.getFirst().equals("sh")) { // an image may have a tar and no shell
                return fetch(applications, source, replica, command.subList(UNTIL_TOLD.size(), command.size()), folder);
            }
            requireSuccess(code, complaints, source, "tar");
            return unpacking.finish();
        }
    }

    private Logs.Source replica(Applications applications, Remote place) {
        return target.choose(applications, applications.find(place.application()));
    }

    private static RemoteCommand.Call call(Applications applications, Logs.Source source, List<String> command) {
        return new RemoteCommand.Call(applications.project(), source.pod(), source.container(), command, true, false);
    }

    private static void requireSuccess(int code, ByteArrayOutputStream complaints, Remote place, String needs) {
        if (code != 0) {
            throw new StateMeshException(
                    ClientErrors.INVALID,
                    "tar in '" + place.application() + "' ended with " + code + " at '" + place.path() + "'.",
                    complaints
                            .toString(StandardCharsets.UTF_8)
                            .lines()
                            .limit(20)
                            .toList(),
                    List.of("check the path in the container", "the container needs " + needs));
        }
    }

    private static @Nullable Remote remote(String text) {
        int colon = text.indexOf(':');
        boolean remote = colon > 0 && colon + 1 < text.length() && text.charAt(colon + 1) == '/';
        return remote ? new Remote(text.substring(0, colon), text.substring(colon + 1)) : null;
    }
}
