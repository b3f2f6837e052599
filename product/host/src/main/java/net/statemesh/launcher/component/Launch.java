// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.component;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.cluster.Sha256;
import net.statemesh.launcher.cgroup.ZoneCgroups;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.SupervisorProcess;

/** How the processes of a zone are started on this machine: with which words around their commands, in which control group. */
public final class Launch {
    private final Site site;
    private final Product product;
    private final String searchPath;
    private final List<String> wrapper;
    private final String cgroup;

    /** @param searchPath where commands are found */
    public Launch(Site site, Product product, String searchPath) {
        this(site, product, searchPath, List.of(), site.cgroups().controlPath());
    }

    private Launch(Site site, Product product, String searchPath, List<String> wrapper, String cgroup) {
        this.site = site;
        this.product = product;
        this.searchPath = searchPath;
        this.wrapper = wrapper;
        this.cgroup = cgroup;
    }

    /** The same on a virtual node: in its network namespace, with its mounts and among its processes. */
    public Launch on(NodeRecord node) {
        List<String> inside = List.of(
                "nsenter",
                "--mount=" + site.folder().mountNamespace(node.name()),
                "--net=" + Path.of("/run/netns", node.namespace()));
        return new Launch(site, product, searchPath, inside, site.cgroups().systemPath(node.name()));
    }

    /** The same in a named network namespace. */
    public Launch inNetwork(String namespace) {
        return new Launch(
                site, product, searchPath, List.of("nsenter", "--net=" + Path.of("/run/netns", namespace)), cgroup);
    }

    /**
     * A program of the product.
     *
     * @param role as {@code run} names it
     * @param needs where something must listen before it is started
     */
    public ComponentSpec ofProduct(String name, String role, Path config, List<String> needs) throws IOException {
        return ofRole(name, List.of(role, "--config", config.toString()), Optional.of(config), needs);
    }

    /** Returns a process that runs {@code statemesh run WORDS}, and is restarted when its words or its configuration file change. */
    public ComponentSpec ofRole(String name, List<String> words, Optional<Path> config, List<String> needs)
            throws IOException {
        Path workFolder = config.map(Path::getParent).orElse(site.folder().run());
        return spec(name, product.command(words, workFolder), needs, version(words, config));
    }

    /** Returns the same role as a component of the shared process with this name. */
    public ComponentSpec sharing(
            String process, String name, List<String> words, Optional<Path> config, List<String> needs)
            throws IOException {
        return new ComponentSpec(name, words, Map.of(), List.of(), needs, version(words, config)).sharing(process);
    }

    private String version(List<String> words, Optional<Path> config) throws IOException {
        return Sha256.of(product.version() + words + (config.isPresent() ? Sha256.of(config.get()) : ""));
    }

    /** A program that the machine's packages bring. */
    public ComponentSpec ofPackage(String name, List<String> command, Path config) throws IOException {
        return spec(name, command, List.of(), Sha256.of(config));
    }

    /** The supervisor; who starts it compares its configuration. */
    public ComponentSpec supervisor() throws IOException {
        String name = SupervisorProcess.NAME;
        return spec(name, product.command(name, site.folder().supervisorConfig()), List.of(), product.version());
    }

    private ComponentSpec spec(String name, List<String> command, List<String> needs, String version)
            throws IOException {
        ZoneFolder folder = site.folder();
        return new ComponentSpec(
                name,
                Stream.concat(wrapper.stream(), command.stream()).toList(),
                Map.of(
                        "PATH",
                        searchPath,
                        "HOME",
                        folder.root().toString(),
                        "LANG",
                        "C.UTF-8",
                        "CLASSPATH",
                        product.classPath(),
                        "MALLOC_ARENA_MAX",
                        "2",
                        ComponentSpec.ZONE_VARIABLE,
                        folder.root().toString()),
                ZoneCgroups.membershipFiles(cgroup).stream().map(Path::toString).toList(),
                needs,
                version);
    }
}
