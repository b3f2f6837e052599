// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every reference to a page or a section resolves, whether it stands in another page or in a message of the product. */
class LinksTest {
    private static final Pattern EXTERNAL = Pattern.compile("[a-z][a-z0-9+.-]*:.*");
    private static final Pattern PAGE_IN_SOURCE = Pattern.compile("(?<![\\w/.-])docs/[\\w/-]+\\.md(#[\\w-]+)?");

    private final Map<Path, Set<String>> anchors = new HashMap<>();

    @Test
    void linksInPagesResolve() {
        assertThat(Repository.pages()).contains(Repository.ROOT.resolve("README.md"));
        assertThat(Repository.pages().stream()
                        .flatMap(page -> brokenLinks(page).stream().map(link -> Repository.name(page) + ": " + link)))
                .as("broken links")
                .isEmpty();
    }

    @Test
    void pagesThatSourcesNameExist() {
        List<String> broken = new ArrayList<>();
        Path base = Repository.ROOT.resolve("README.md");
        for (Path source : Repository.sources()) {
            PAGE_IN_SOURCE
                    .matcher(Repository.read(source))
                    .results()
                    .map(MatchResult::group)
                    .filter(link -> !resolves(base, link))
                    .forEach(link -> broken.add(Repository.name(source) + ": " + link));
        }
        assertThat(broken).as("pages or sections that do not exist").isEmpty();
    }

    @Test
    void everyPageIsInAnIndex() {
        Path docs = Repository.ROOT.resolve("docs");
        List<Path> indexes = List.of(docs.resolve("README.md"), docs.resolve("adr/README.md"));
        List<Path> listed = indexes.stream()
                .flatMap(index ->
                        new Markdown(Repository.read(index)).links().stream().map(link -> target(index, link)))
                .toList();
        assertThat(Repository.pages().stream()
                        .filter(page -> page.startsWith(docs) && !indexes.contains(page) && !listed.contains(page))
                        .map(Repository::name))
                .as("pages that are missing from docs/README.md or docs/adr/README.md")
                .isEmpty();
    }

    @Test
    void missingFilesAndAnchorsAreFound(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("b.md"), "# The router's `routes.json`\n## Limits\n## Limits\n");
        Path page = Files.writeString(folder.resolve("a.md"), """
            # Top
            [1](b.md#the-routers-routesjson) [2](b.md#limits-1) [3](#top) [4](https://example.net/x) `[5](code.md)`
            [6](c.md) [7](b.md#limits-2) [8](#bottom)
            """);
        assertThat(brokenLinks(page)).containsExactly("c.md", "b.md#limits-2", "#bottom");
    }

    private List<String> brokenLinks(Path page) {
        return new Markdown(Repository.read(page))
                .links().stream()
                        .filter(link -> !EXTERNAL.matcher(link).matches() && !resolves(page, link))
                        .toList();
    }

    private boolean resolves(Path page, String link) {
        Path target = target(page, link);
        int hash = link.indexOf('#');
        if (hash < 0 || !Files.isRegularFile(target) || !target.toString().endsWith(".md")) {
            return Files.exists(target);
        }
        return anchors.computeIfAbsent(target, file -> new Markdown(Repository.read(file)).anchors())
                .contains(link.substring(hash + 1));
    }

    private static Path target(Path page, String link) {
        String file = URLDecoder.decode(link.replaceFirst("#.*", ""), StandardCharsets.UTF_8);
        return file.isEmpty() ? page : page.resolveSibling(file).normalize();
    }
}
