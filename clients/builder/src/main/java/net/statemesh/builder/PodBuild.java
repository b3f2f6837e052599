// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.builder.rootfs.RootFolder;
import net.statemesh.builder.rootfs.Unpacker;
import net.statemesh.builder.stage.Commands;
import net.statemesh.builder.stage.ImageBuild;
import net.statemesh.builder.stage.Workspace;
import net.statemesh.cli.build.BuildErrors;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.build.SourceArchive;
import net.statemesh.cli.build.protocol.BuildChannel;
import net.statemesh.cli.build.protocol.BuildFailure;
import net.statemesh.cli.build.protocol.BuildOrder;
import net.statemesh.cli.build.protocol.Frame;
import net.statemesh.cli.local.FolderBuild;
import net.statemesh.cli.local.LocalFolder;
import net.statemesh.cli.source.folder.SourceFolder;
import net.statemesh.cli.source.git.GitAddress;
import net.statemesh.cli.source.git.LocalGitServer;
import net.statemesh.images.ImageErrors;

/** One build, from the client's order to the result. */
record PodBuild(BuildChannel channel, Workspace workspace, Commands commands, Path work) {
    /**
     * Sends a result or a failure. Once the order and sources have arrived, {@code onLoss} runs when the client
     * disconnects, even after that last message.
     */
    void serve(Runnable onLoss) throws IOException {
        try (ClientLink link = new ClientLink(channel)) {
            channel.send(Frame.json(Frame.Type.RESULT, build(link, onLoss)));
        } catch (StateMeshException e) {
            fail(e);
        } catch (UncheckedIOException e) {
            fail(broken(Objects.requireNonNull(e.getCause())));
        } catch (IOException | IllegalArgumentException e) {
            fail(broken(e));
        }
    }

    private BuiltImage build(ClientLink link, Runnable onLoss) throws IOException {
        BuildOrder order = link.receiveOrder();
        if (order.version() != BuildOrder.VERSION) {
            throw new StateMeshException(
                    BuildErrors.UNAVAILABLE,
                    "The zone's builder speaks version " + BuildOrder.VERSION
                            + " of the build protocol, and this client version " + order.version() + ".",
                    "use the CLI of the zone's release");
        }
        Path archive = work.resolve("sources.tar.gz");
        GitAddress git = order.git();
        if (git == null) {
            link.receiveSource(archive);
        }
        link.follow(onLoss);
        Path sources = Files.createDirectory(work.resolve("sources"));
        LocalFolder folder = git == null
                ? unpack(archive, sources, order)
                : LocalFolder.fetch(git, sources, LocalGitServer.settings(git, order.routerAuthorityPem(), work), link);
        BuildRequest request =
                new BuildRequest(order.project(), order.application(), folder, order.settings(), order.port());
        try (Registries registries = new Registries(order, link, workspace.layers())) {
            return new FolderBuild(folder, request)
                    .run(new PodEngine(new ImageBuild.Means(workspace, registries, commands, link), registries), link);
        }
    }

    private static LocalFolder unpack(Path archive, Path sources, BuildOrder order) throws IOException {
        Path folder = Files.createDirectory(sources.resolve(SourceArchive.FOLDER));
        Unpacker.archive(archive, new RootFolder(sources), "");
        Files.delete(archive);
        return new LocalFolder(
                folder,
                order.isSelection() ? SourceFolder.Origin.SELECTION : SourceFolder.Origin.WORKING_COPY,
                order.description(),
                sources);
    }

    private void fail(StateMeshException error) throws IOException {
        channel.send(Frame.json(Frame.Type.FAILURE, BuildFailure.of(error)));
    }

    private static StateMeshException broken(Exception cause) {
        return new StateMeshException(
                ImageErrors.BUILD_FAILED,
                "The build in the zone failed, and nothing was deployed.",
                List.of(cause.toString()),
                List.of("deploy again", "build elsewhere and deploy with --image REF"),
                cause);
    }
}
