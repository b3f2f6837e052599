// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds Go projects, recognised by go.mod. */
final class Go implements Language {
    private static final String MANIFEST = "go.mod";
    private static final String NEWEST = "1";
    private static final String NUMBER = "(1\\.\\d{1,3})(?:\\.\\d+|rc\\d+)?\\h*(?://.*)?$";
    private static final String CERTIFICATES = "/etc/ssl/certs/ca-certificates.crt";

    @Override
    public SourceKind kind() {
        return SourceKind.GO;
    }

    @Override
    public List<String> markers() {
        return List.of(MANIFEST);
    }

    @Override
    public String programs() {
        return "go";
    }

    @Override
    public Recipe recipe(SourceFiles files, String marker, @Nullable String start) {
        Version version = files.find(MANIFEST, "^\\h*toolchain\\h+go" + NUMBER)
                .or(() -> files.find(MANIFEST, "^\\h*go\\h+" + NUMBER))
                .map(number -> new Version(number, MANIFEST))
                .orElse(new Version(NEWEST, ""));
        Recipe recipe = new Recipe("Go", version, "golang:" + version.number());
        recipe.baseImage = Recipe.LIBRARY + "debian:stable-slim";
        recipe.environment.put("PATH", Recipe.FOLDER + "/bin:$PATH");
        recipe.caches.put("GOPATH", Recipe.CACHE + "/go");
        recipe.caches.put("GOCACHE", Recipe.CACHE + "/go-build");
        // The slim image has no CA certificates, which HTTPS clients need.
        recipe.finish = "cp " + CERTIFICATES + " .authorities.crt";
        recipe.instructions.add("ENV SSL_CERT_FILE=" + Recipe.FOLDER + "/.authorities.crt");
        if (start != null) {
            recipe.build = "go build -trimpath -o bin/ ./...";
            recipe.start = start;
            return recipe;
        }
        String program = program(files);
        recipe.build = ("go build -trimpath -o bin/app ./" + folder(program)).replaceFirst("/$", "");
        recipe.start = "bin/app";
        recipe.readPort(
                files,
                program,
                "(?:ListenAndServe\\(|\\.(?:Run|Start|Listen)\\(|Addr: +)\"(?:0\\.0\\.0\\.0)?:(\\d{2,5})\"");
        return recipe;
    }

    /**
     * Finds the file with {@code func main}: in the root folder, in the only folder that has one, or in the only such
     * folder that is named like a server.
     */
    private static String program(SourceFiles files) {
        List<String> programs = files.matching("([^/]+/){0,3}[^/]+\\.go").stream()
                .filter(file -> files.containsMatch(file, "^func main\\(")
                        && !files.containsMatch(file, "^//(go:build| \\+build) +(ignore|tools)"))
                .toList();
        return Stream.of("", ".*", "(.*/)?(server|web|api|app)/")
                .map(regex -> programs.stream()
                        .filter(file -> folder(file).matches(regex))
                        .toList())
                .filter(found -> found.stream().map(Go::folder).distinct().count() == 1)
                .map(List::getFirst)
                .findFirst()
                .orElseThrow(() -> SourceErrors.noStart(
                        MANIFEST,
                        "one folder with `func main`, and found "
                                + (programs.isEmpty() ? "none" : String.join(", ", programs)),
                        "with a start command, each such folder is built into bin/FOLDER"));
    }

    private static String folder(String file) {
        return file.substring(0, file.lastIndexOf('/') + 1);
    }
}
