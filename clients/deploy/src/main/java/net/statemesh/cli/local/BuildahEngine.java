// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import java.nio.file.Path;
import java.util.Map;
import net.statemesh.cli.Environment;
import net.statemesh.cli.build.ZoneRegistry;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.images.BuildOptions;
import net.statemesh.images.DockerfileBuild;
import net.statemesh.images.ImageReference;
import net.statemesh.images.RecipeBuild;
import net.statemesh.images.SiteOptions;
import net.statemesh.images.StaticSite;

/** Builds with this machine's buildah. */
record BuildahEngine(ZoneRegistry registry, String repository, Environment environment, DeployListener listener)
        implements ImageEngine {
    @Override
    public DockerfileBuild.Built build(Path folder, BuildOptions options) {
        String address = registry.pushAddress();
        listener.progress("  building " + folder.resolve(options.dockerfile()) + " with buildah");
        return reported(registry.explainingRefusal(
                repository, () -> DockerfileBuild.build(folder, options, address, repository, registry.credentials())));
    }

    @Override
    public DockerfileBuild.Built buildRecipe(Path folder, String dockerfile, Map<String, String> arguments) {
        return reported(registry.explainingRefusal(
                repository,
                () -> new RecipeBuild(folder, dockerfile, arguments, repository, caches())
                        .push(registry.pushAddress(), registry.credentials())));
    }

    @Override
    public void exportRecipe(Path folder, String dockerfile, Map<String, String> arguments, Path target) {
        new RecipeBuild(folder, dockerfile, arguments, repository, caches()).export(target);
    }

    @Override
    public String packSite(Path folder, SiteOptions options) {
        return registry.send(StaticSite.describe(folder, options), new ImageReference(repository, "latest"), listener);
    }

    private DockerfileBuild.Built reported(DockerfileBuild.Built built) {
        built.warnings().forEach(warning -> listener.progress("  warning: " + warning));
        String name = registry.pullName(built.name());
        listener.done("image    " + name);
        return new DockerfileBuild.Built(name, built.exposedPorts(), built.warnings(), built.volumes());
    }

    private Path caches() {
        String given = environment.variables().getOrDefault("XDG_CACHE_HOME", "");
        return (given.startsWith("/") ? Path.of(given) : environment.home().resolve(".cache"))
                .resolve("statemesh/builds");
    }
}
