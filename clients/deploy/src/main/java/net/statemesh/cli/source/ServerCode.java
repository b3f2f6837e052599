// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;

/**
 * Finds files that are meant to run on a server, or to stay on it. A static site hands out every file as it is, so such
 * a file would disclose its source code and any password in it. It guesses from names and patterns, so it can miss a
 * file.
 */
public final class ServerCode {
    private static final int MAX_NAMED = 8;
    private static final int MAX_FILES_READ = 500;

    private static final Pattern SERVER_PAGE = Pattern.compile(
            "(?i).*\\.(php\\d?|phtml|aspx?|ashx|asmx|cshtml|jspx?|cfml?|cgi|fcgi)|(.*/)?(cgi-bin|WEB-INF)/.*|(.*/)?config\\.ru");
    private static final Pattern DEPENDENCY =
            Pattern.compile("(.*/)?(node_modules|bower_components|venv|site-packages)/.*");
    private static final Pattern PLAIN_START = Pattern.compile(
            "\\b(?:node|nodemon|bun|tsx|ts-node)(?: +(?:run|--?[\\w=.-]+))* +(?:\\./)?([\\w][\\w./-]*)");

    /** A type of file, and the text by which such a file shows that it belongs to a server. */
    private record Sign(SourceKind kind, String path, String text) {}

    private static final List<Sign> SIGNS = List.of(
            new Sign(
                    SourceKind.NODE,
                    ".*\\.[cm]?[jt]s",
                    "^(?=.{0,200}$).*(?:require\\(|from )['\"](?:express|fastify|koa|hono|@hapi/hapi|@nestjs/core|nodemailer|mongoose|mysql2?|pg)['\"]"
                            + "|^(?=.{0,200}$).*\\b(?:https?(?:['\"]\\))?\\.createServer|Bun\\.serve|Deno\\.serve)\\("),
            new Sign(
                    SourceKind.PYTHON,
                    ".*\\.py",
                    "^\\h*(?:from|import) +(?:flask|django|fastapi|starlette|bottle|tornado|aiohttp|sanic|streamlit|cgi|smtplib|http\\.server)\\b"),
            new Sign(SourceKind.RUBY, ".*\\.rb", "^\\h*require\\W+(?:sinatra|rails|rack|webrick)\\b"),
            new Sign(SourceKind.GO, ".*\\.go", "\"(?:net/http|github\\.com/(?:gin-gonic|labstack|gofiber)/[^\"]*)\""),
            new Sign(
                    SourceKind.JAVA,
                    ".*\\.(java|kt)",
                    "^import (?:org\\.springframework|jakarta|javax\\.servlet|io\\.quarkus|io\\.ktor|com\\.sun\\.net\\.httpserver)\\b"),
            new Sign(SourceKind.PAGES, ".*\\.(pem|key)|(.*/)?id_\\w+", "PRIVATE KEY-----"),
            new Sign(SourceKind.PAGES, ".*\\.env", "(?i)^\\w*(?:PASS|SECRET|TOKEN)\\w*=\\S"));

    /** @param kind the language that would run it; {@code PAGES} for a credential, which no language does */
    private record Found(String path, SourceKind kind) {}

    private final List<Found> found;

    private ServerCode(List<Found> found) {
        this.found = found;
    }

    /** @param published the files that a static site would serve */
    static ServerCode in(SourceFiles published) {
        List<String> own = published.paths().stream()
                .filter(DEPENDENCY.asMatchPredicate().negate())
                .toList();
        List<Found> found = new ArrayList<>(serverPages(own));
        startedFile(published).ifPresent(file -> found.add(new Found(file, SourceKind.NODE)));
        for (Sign sign : SIGNS) {
            own.stream()
                    .filter(Pattern.compile(sign.path()).asMatchPredicate())
                    .sorted(Comparator.comparingLong(
                            path -> path.chars().filter(letter -> letter == '/').count()))
                    .limit(MAX_FILES_READ)
                    .filter(path -> published.containsMatch(path, sign.text()))
                    .forEach(path -> found.add(new Found(path, sign.kind())));
        }
        return new ServerCode(found.stream().distinct().toList());
    }

    /**
     * Throws if a build has copied server-side pages into the static site that it wrote, as bundlers do with their
     * {@code public} folder.
     */
    public static void refuseInOutput(String folder, SourceFiles output) {
        ServerCode code = new ServerCode(serverPages(output.paths()));
        if (!code.isEmpty()) {
            throw new StateMeshException(
                    SourceErrors.SERVER_CODE,
                    "The build of '" + folder
                            + "' wrote a static site that contains server code, which visitors could download.",
                    List.of("found " + code.names()),
                    List.of(
                            "remove these files, or add a Dockerfile that runs them",
                            "--pages DIR publishes the build output anyway"));
        }
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    String names() {
        return PlanText.printable(
                        found.stream().limit(MAX_NAMED).map(Found::path).collect(Collectors.joining(", ")))
                + (found.size() > MAX_NAMED ? " and " + (found.size() - MAX_NAMED) + " more" : "");
    }

    StateMeshException refusal(String folder) {
        Stream<String> run = found.stream()
                .map(Found::kind)
                .filter(kind -> kind != SourceKind.PAGES)
                .distinct()
                .map(kind -> kind == SourceKind.DOCKERFILE
                        ? "add a Dockerfile that runs the server"
                        : "--as " + kind + " runs the server code");
        return new StateMeshException(
                SourceErrors.SERVER_CODE,
                "'" + folder
                        + "' has an index.html, but also server code or credentials. As a static site, visitors could download them.",
                List.of("found " + names()),
                Stream.concat(
                                run,
                                Stream.of(
                                        "deploy only the folder with the public files",
                                        "--as pages publishes every file anyway"))
                        .toList());
    }

    private static List<Found> serverPages(Collection<String> paths) {
        return paths.stream()
                .filter(SERVER_PAGE.asMatchPredicate())
                .map(path -> new Found(
                        path,
                        path.endsWith(".php")
                                ? SourceKind.PHP
                                : path.endsWith(".ru") ? SourceKind.RUBY : SourceKind.DOCKERFILE))
                .toList();
    }

    /** The file that the start script or the Procfile gives to a JavaScript runtime. */
    private static Optional<String> startedFile(SourceFiles files) {
        return Stream.concat(
                        files.find("package.json", "\"start\"\\s*:\\s*\"([^\"]*)").stream(),
                        files.find(Procfile.FILE, "^web\\h*:(.*)").stream())
                .flatMap(command -> PLAIN_START.matcher(command).results())
                .flatMap(start -> files.first(start.group(1), start.group(1) + ".js").stream())
                .findFirst();
    }
}
