// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import net.statemesh.builder.dockerfile.Dockerfile;
import net.statemesh.builder.dockerfile.Mount;
import net.statemesh.builder.rootfs.Copier;
import net.statemesh.builder.rootfs.RootFolder;
import net.statemesh.builder.stage.ImageBuild;
import net.statemesh.cli.local.ImageEngine;
import net.statemesh.cli.source.folder.FolderListing;
import net.statemesh.images.BuildOptions;
import net.statemesh.images.DockerfileBuild;
import net.statemesh.images.LayeredImage;
import net.statemesh.images.RecipeBuild;
import net.statemesh.images.SiteOptions;
import net.statemesh.images.StaticSite;

/** Builds images inside the pod, and pushes them to the zone's registry. */
record PodEngine(ImageBuild.Means means, Registries registries) implements ImageEngine {
    private static final List<Mount> RECIPE_CACHE =
            List.of(Mount.parse("type=cache,mode=777,target=" + RecipeBuild.CACHE));

    @Override
    public DockerfileBuild.Built build(Path folder, BuildOptions options) {
        try {
            Path file = folder.resolve(options.dockerfile());
            Dockerfile dockerfile = parse(new String(Files.readAllBytes(file), UTF_8), options.arguments());
            RootFolder context = deleteIgnored(folder, file);
            return push(new ImageBuild(means, dockerfile, context, List.of()).image(options.target()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public DockerfileBuild.Built buildRecipe(Path folder, String dockerfile, Map<String, String> arguments) {
        try {
            return push(new ImageBuild(means, parse(dockerfile, arguments), folder, RECIPE_CACHE).image(null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void exportRecipe(Path folder, String dockerfile, Map<String, String> arguments, Path target) {
        try {
            RootFolder files = new ImageBuild(means, parse(dockerfile, arguments), folder, RECIPE_CACHE).files();
            new Copier(new RootFolder(target), null, null).copy(files, files.path(), "/");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String packSite(Path folder, SiteOptions options) {
        return reported(registries.push(StaticSite.describe(folder, options), means.listener()));
    }

    private Dockerfile parse(String text, Map<String, String> arguments) {
        Dockerfile dockerfile = new Dockerfile(text, arguments, LayeredImage.ARCHITECTURE);
        dockerfile
                .unusedArguments()
                .forEach(name -> means.listener().progress("  ! The Dockerfile has no ARG " + name + "."));
        return dockerfile;
    }

    static RootFolder deleteIgnored(Path folder, Path dockerfile) throws IOException {
        NavigableSet<String> kept = FolderListing.dockerContext(folder, dockerfile);
        RootFolder context = new RootFolder(folder);
        Set<Path> implied = new HashSet<>();
        Deque<Path> pending = new ArrayDeque<>(context.children(folder));
        while (!pending.isEmpty()) {
            Path file = pending.pop();
            String name = FolderListing.relative(folder, file);
            if (!kept.contains(name)
                    && !Objects.toString(kept.ceiling(name + "/"), "").startsWith(name + "/")) {
                context.delete(file);
            } else if (Files.isDirectory(file, NOFOLLOW_LINKS)) {
                pending.addAll(context.children(file));
                if (!kept.contains(name)) {
                    implied.add(file);
                }
            }
        }
        return new RootFolder(folder, Set.of(), implied);
    }

    private DockerfileBuild.Built push(LayeredImage image) {
        long sizeBytes = image.layers().stream()
                .mapToLong(LayeredImage.LayerFile::sizeBytes)
                .sum();
        means.listener().progress("  pushing " + Math.ceilDiv(sizeBytes, 1 << 20) + " MiB");
        return DockerfileBuild.Built.of(
                reported(registries.push(image)), image.config().path("config"), List.of());
    }

    private String reported(String image) {
        means.listener().done("image    " + image);
        return image;
    }
}
