// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.stage;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.builder.dockerfile.Dockerfile;
import net.statemesh.builder.dockerfile.Mount;
import net.statemesh.builder.dockerfile.Stage;
import net.statemesh.builder.rootfs.RootFolder;
import net.statemesh.builder.rootfs.Unpacker;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.images.LayeredImage;
import org.jspecify.annotations.Nullable;

/** One build of a Dockerfile. It runs the stages that its target needs, one after the other. */
public final class ImageBuild {
    @FunctionalInterface
    public interface Images {
        LayeredImage pull(String name) throws IOException;
    }

    public record Means(Workspace workspace, Images images, Commands commands, DeployListener listener) {}

    private final Means means;
    private final Dockerfile dockerfile;
    private final RootFolder context;
    private final List<Mount> everyRun;
    private final Map<Integer, LayeredImage> stageImages = new HashMap<>();
    private final Map<Integer, Map<String, String>> stageArguments = new HashMap<>();
    private final Map<Integer, SavedFiles.Entry> stageFiles = new HashMap<>();
    private final Map<String, RootFolder> imageFiles = new HashMap<>();
    private final SavedFiles saved;

    /**
     * @param context without the files that its ignore file excludes
     * @param everyRun mounts that each RUN gets in addition to its own
     */
    public ImageBuild(Means means, Dockerfile dockerfile, Path context, List<Mount> everyRun) {
        this(means, dockerfile, new RootFolder(context), everyRun);
    }

    /** For a context that has {@linkplain RootFolder#implied implied} folders. */
    public ImageBuild(Means means, Dockerfile dockerfile, RootFolder context, List<Mount> everyRun) {
        this.means = means;
        this.dockerfile = dockerfile;
        this.context = context;
        this.everyRun = everyRun;
        this.saved = new SavedFiles(means.workspace());
    }

    /** A null target is the last stage. */
    public LayeredImage image(@Nullable String target) throws IOException {
        return Objects.requireNonNull(stageImages.get(run(target, true)));
    }

    /** Returns the files of the last stage, and packs no image of it. */
    public RootFolder files() throws IOException {
        return Objects.requireNonNull(stageFiles.get(run(null, false))).asRoot();
    }

    /** Returns the index of the target. */
    private int run(@Nullable String target, boolean wantsImage) throws IOException {
        List<Stage> plan = dockerfile.plan(target);
        Set<Stage> parents = plan.stream()
                .flatMap(stage -> dockerfile.parentOf(stage).stream())
                .collect(Collectors.toSet());
        Set<Stage> copied = plan.stream()
                .flatMap(stage -> dockerfile.sourcesOf(stage).stream())
                .collect(Collectors.toSet());
        for (Stage stage : plan) {
            boolean isTarget = stage.equals(plan.getLast());
            means.listener().progress("  " + stage.from());
            Optional<Integer> parent = dockerfile.parentOf(stage).map(Stage::index);
            StageBuild build = new StageBuild(
                    means,
                    dockerfile,
                    stage,
                    parent.isPresent() ? Objects.requireNonNull(stageImages.get(parent.get())) : pull(stage.base()),
                    parent.map(stageArguments::get).orElseGet(dockerfile::predefined),
                    from -> files(from, stage));
            build.run(isTarget ? wantsImage : parents.contains(stage), everyRun, saved)
                    .ifPresent(image -> stageImages.put(stage.index(), image));
            stageArguments.put(stage.index(), build.arguments());
            if (isTarget ? !wantsImage : copied.contains(stage)) {
                stageFiles.put(stage.index(), build.keepFiles(saved));
            }
        }
        return plan.getLast().index();
    }

    private LayeredImage pull(String name) throws IOException {
        return name.equals("scratch")
                ? new LayeredImage(JsonNodeFactory.instance.objectNode(), List.of())
                : means.images().pull(name);
    }

    private RootFolder files(String from, Stage user) throws IOException {
        if (from.isEmpty()) {
            return context;
        }
        Optional<Stage> stage = dockerfile.source(from, user);
        if (stage.isPresent()) {
            SavedFiles.Entry kept = stageFiles.get(stage.get().index());
            if (kept == null) {
                throw new IOException("an ONBUILD instruction cannot copy from the stage '" + from + "'");
            }
            return kept.asRoot();
        }
        RootFolder files = imageFiles.get(from);
        if (files == null) {
            files = means.workspace().newRoot();
            Unpacker.image(pull(from), files);
            imageFiles.put(from, files);
        }
        return files;
    }
}
