// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;

/** A project's folder in memory, and what becomes of it. */
final class ProjectFolder implements FileTree {
    static final Path ROOT = Path.of("/home/me/shop");

    private static final ZoneSettings ZONE = new ZoneSettings("test-1", "statemesh.localhost", 8443, 8080, "");

    private final Map<Path, byte[]> files = new TreeMap<>();
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final Map<String, String> shell = new HashMap<>();
    private final Map<String, Map<String, byte[]>> secrets = new LinkedHashMap<>();

    static ProjectFolder of(String compose) {
        ProjectFolder folder = new ProjectFolder();
        folder.texts.put("compose.yaml", compose);
        return folder.file("compose.yaml", compose);
    }

    /** With the one service {@code web}, whose image is in line 3 and whose further keys begin in line 4. */
    static ProjectFolder ofWeb(String keys) {
        return of("services:\n  web:\n    image: web:1\n" + keys.indent(4));
    }

    ProjectFolder override(String compose) {
        texts.put("compose.override.yaml", compose);
        return this;
    }

    ProjectFolder file(String path, String text) {
        return file(path, text.getBytes(StandardCharsets.UTF_8));
    }

    ProjectFolder file(String path, byte[] content) {
        files.put(ROOT.resolve(path).normalize(), content);
        return this;
    }

    ProjectFolder shell(String name, String value) {
        shell.put(name, value);
        return this;
    }

    ComposeProject read() {
        return ComposeProject.read(new ComposeProject.Input(texts, ROOT, List.of(), shell, ROOT.getParent()), this);
    }

    /** As the container of {@code web} has them. */
    Map<String, String> environment() {
        ComposeProject project = read();
        Map<String, String> plain = new TreeMap<>();
        project.environment(project.get("services", "web")).forEach((name, value) -> plain.put(name, value.text()));
        assertThat(project.findings().list()).noneMatch(Finding::stops);
        return plain;
    }

    Stack translate(List<String> profiles, String only) {
        return Translation.of(read(), profiles, only, ZONE, (service, data) -> {
            String name = service + "-" + secrets.size();
            secrets.put(name, Map.copyOf(data));
            return name;
        });
    }

    /** Where nothing stops it. */
    Stack stack(String... profiles) {
        Stack stack = translate(List.of(profiles), null);
        assertThat(stack.findings()).noneMatch(Finding::stops);
        return stack;
    }

    List<String> stops() {
        return findings(true);
    }

    List<String> notes() {
        return findings(false);
    }

    String secret(EnvVariable.SecretKey key) {
        return new String(secrets.get(key.name()).get(key.key()), StandardCharsets.UTF_8);
    }

    static Workload workload(Stack stack, String name) {
        return stack.workloads().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    static ContainerSpec container(Stack stack, String name) {
        return workload(stack, name).spec().containers().getFirst();
    }

    /** All that is written but Secrets, and all that is said. */
    static String visible(Stack stack) {
        return stack.workloads().stream().map(stack::objects).toList().toString() + stack.findings();
    }

    private List<String> findings(boolean stops) {
        return translate(List.of(), null).findings().stream()
                .filter(finding -> finding.stops() == stops)
                .map(Finding::toString)
                .toList();
    }

    @Override
    public Entry at(Path path) {
        if (files.containsKey(path)) {
            return new File(files.get(path), path.toString().endsWith(".sh"));
        }
        List<String> names = files.keySet().stream()
                .filter(file -> file.startsWith(path))
                .map(file -> path.relativize(file).getName(0).toString())
                .distinct()
                .toList();
        return names.isEmpty() ? new Missing() : new FileTree.Folder(names, Set.of());
    }
}
