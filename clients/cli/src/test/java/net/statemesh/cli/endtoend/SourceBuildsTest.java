// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.run.Run;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A small program of each language is deployed, built by buildah, pushed to docker-registry, and run. Base images are stand-ins of this
 * machine's packages; npm's registry and Maven Central are the only ones that are asked.
 */
@Tag("acceptance")
class SourceBuildsTest extends SourcesFixture {
    private static final String NODE_PACKAGE =
            "{\"scripts\": {\"start\": \"node server.js\"}, \"dependencies\": {\"ms\": \"2.1.3\"}}";
    private static final String NODE_SERVER = """
            const server = require('http').createServer((_, answer) => answer.end(require('ms')(60000))).listen(process.env.PORT);
            process.on('SIGTERM', () => { console.log('heard'); process.exit(); });
            """;

    private static Process registry;

    private final int port = FreePorts.one();
    private final Set<String> built = new HashSet<>();

    @BeforeAll
    static void listen() throws IOException {
        String address = "127.0.0.1:" + FreePorts.one();
        Path configuration = Files.writeString(folder.resolve("registry.yml"), """
                version: 0.1
                storage: {filesystem: {rootdirectory: '%1$s/registry'}}
                http: {addr: '%2$s', tls: {certificate: '%1$s/server.crt', key: '%1$s/server.key'}}
                """.formatted(folder, address));
        registry = new ProcessBuilder("docker-registry", "serve", configuration.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("registry.log").toFile())
                .start();
        org.awaitility.Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> Files.readString(folder.resolve("registry.log")).contains("listening on"));
        useRegistry(address);
    }

    @AfterAll
    static void endRegistry() {
        registry.destroy();
    }

    @AfterEach
    void removeImages() throws Exception {
        for (String name : RunningImage.buildah("images", "--format", "{{.Name}}:{{.Tag}}")
                .lines()
                .toList()) {
            if (built.contains(name.replaceFirst(":.*", ""))) {
                RunningImage.buildah("rmi", name);
            }
        }
    }

    @Test
    void nodeKeepsItsDependenciesRunsWithoutRootAndHearsSignals() throws Exception {
        Path project = project(
                "by-npm",
                "package.json",
                NODE_PACKAGE,
                "server.js",
                NODE_SERVER,
                ".env",
                "A=1",
                ".git/HEAD",
                "",
                ".gitignore",
                "*.log",
                "a.log",
                "");
        String first = build(project, "node").path("image").asText();
        assertThat(build(project, "node").path("image").asText()).isEqualTo(first);
        String layers = layers(project);
        Files.writeString(project.resolve("server.js"), NODE_SERVER.replace("60000", "120000"));
        assertThat(build(project, "node").path("url").asText()).startsWith("https://by-npm-");
        assertThat(layers(project)).as("all layers but the last").isEqualTo(layers);
        try (RunningImage image = start(project)) {
            assertThat(image.get("/")).isEqualTo("200 2m");
            assertThat(image.run("echo $(id -u; touch made; ls -A /tmp/cache 2>/dev/null; ls -A)"))
                    .isEqualTo("65532 .gitignore made node_modules package-lock.json package.json server.js");
            assertThat(image.stop()).contains("heard");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pnpm@10.4.1", "yarn@1.22.22", "yarn@4.6.0"})
    void otherPackageManagers(String manager) throws Exception {
        String manifest = NODE_PACKAGE.replaceFirst("\\{", "{\"packageManager\": \"" + manager + "\", ");
        Path project = project(
                manager.replaceAll("\\W", "-"),
                "package.json",
                manifest,
                "server.js",
                NODE_SERVER,
                ".yarnrc.yml",
                "npmRegistryServer: https://registry.npmjs.org",
                ".yarnrc",
                "registry \"https://registry.npmjs.org\"");
        assertThat(answer(project, "node")).isEqualTo("200 1m");
    }

    @Test
    void pagesThatViteBuildsArePackedAsAnyOthers() throws Exception {
        Path project = project(
                "by-vite",
                "package.json",
                "{\"scripts\": {\"build\": \"vite build\"}, \"devDependencies\": {\"vite\": \"5.4.11\"}}",
                "index.html",
                "<h1>%VITE_TITLE%</h1><script type=\"module\" src=\"/main.ts\"></script>",
                "main.ts",
                "const a: number = 1; console.log(a);");
        JsonNode result = build(project, "node", "--build-arg", "VITE_TITLE=it's built");
        assertThat(result.at("/build/port").asInt()).isEqualTo(8080);
        String image = result.path("image").asText();
        String container = RunningImage.buildah("from", "--quiet", "--tls-verify=false", image);
        try {
            assertThat(RunningImage.buildah("run", "--network=host", container, "--", "sh", "-c", "ls; cat index.html"))
                    .startsWith("assets\nindex.html\n<")
                    .contains("it's built");
        } finally {
            RunningImage.buildah("rm", container);
            RunningImage.buildah("rmi", image);
        }
    }

    @Test
    void aBuildThatFailsShowsWhyAndChangesNothing() throws Exception {
        Path project = project("failing", "package.json", "{}", "server.js", "");
        Run run = run(arguments(project, "node", "--build-command", "echo \"it's $((6 * 7))\"\nexit 3"));
        assertThat(run.err()).contains("SM-IMAGE-005", "it's 42", "--dry-run shows every step");
        assertThat(run("info", "failing").code()).isEqualTo(1);
    }

    /** railwayapp/nixpacks#677: the jar that was started had no Main-Class; #539: $JAVA_OPTS was taken for a class. */
    @Test
    void mavenStartsTheJarThatCanBeRunAndFetchesOnce() throws Exception {
        Path project = project(
                "by-maven",
                "pom.xml",
                """
                <project>
                  <modelVersion>4.0.0</modelVersion><groupId>shop</groupId><artifactId>shop</artifactId><version>1</version>
                  <properties><maven.compiler.source>8</maven.compiler.source><maven.compiler.target>8</maven.compiler.target></properties>
                  <build><plugins><plugin><artifactId>maven-jar-plugin</artifactId><version>3.4.2</version><executions><execution>
                    <goals><goal>jar</goal></goals>
                    <configuration><classifier>run</classifier><excludes><exclude>*.txt</exclude></excludes>
                      <archive><manifest><mainClass>Shop</mainClass></manifest></archive></configuration>
                  </execution></executions></plugin></plugins></build>
                </project>
                """,
                "src/main/resources/large.txt",
                new java.util.Random(1).ints(1000).boxed().toList().toString(),
                "src/main/java/Shop.java",
                javaServer(200));
        build(project, "java");
        Files.writeString(project.resolve("src/main/java/Shop.java"), javaServer(201));
        assertThat(answer(project, "java", "--build-command", "mvn --offline package -Dmaven.test.skip=true"))
                .isEqualTo("201 ");
    }

    @ParameterizedTest
    @CsvSource({
        "false, jar:file:/app/.unpacked/app.jar!/page.txt",
        "true, jar:nested:/app/target/shop-3.4.1.jar/!BOOT-INF/classes/!/page.txt"
    })
    void springBootRunsUnpackedUnlessItsJarIsAScript(boolean isScript, String resource) throws Exception {
        Path project = project(
                "by-spring-" + isScript,
                "pom.xml",
                """
                <project>
                  <modelVersion>4.0.0</modelVersion><artifactId>shop</artifactId>
                  <parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>3.4.1</version></parent>
                  <dependencies><dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId></dependency></dependencies>
                  <build><plugins><plugin><groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId>
                    <configuration><executable>%s</executable></configuration></plugin></plugins></build>
                </project>
                """.formatted(isScript),
                "src/main/resources/page.txt",
                "spring",
                "src/main/java/shop/Shop.java",
                """
                package shop;
                @org.springframework.boot.autoconfigure.SpringBootApplication
                @org.springframework.web.bind.annotation.RestController
                public class Shop {
                  @org.springframework.web.bind.annotation.GetMapping("/") String page() { return "" + Shop.class.getResource("/page.txt"); }
                  public static void main(String[] arguments) { org.springframework.boot.SpringApplication.run(Shop.class, arguments); }
                }
                """);
        assertThat(answer(project, "java")).isEqualTo("200 " + resource);
    }

    @Test
    void gradleStartsWhatItsPluginInstalls() throws Exception {
        Path project = project(
                "by-gradle",
                "build.gradle",
                "apply plugin: 'application'\nmainClassName = 'Shop'",
                "src/main/java/Shop.java",
                javaServer(200));
        assertThat(answer(project, "gradle")).isEqualTo("200 ");
    }

    @Test
    void flask() throws Exception {
        Path project = project(
                "by-flask",
                "requirements.txt",
                "flask",
                "app.py",
                "from flask import Flask\napp = Flask(__name__)\napp.route('/')(lambda: 'flask')");
        assertThat(answer(project, "python")).isEqualTo("200 flask");
    }

    @Test
    void fastApiByItsPyproject() throws Exception {
        Path project = project(
                "by-fastapi",
                "pyproject.toml",
                "[project]\nname = 'shop'\ndependencies = ['fastapi']",
                "src/shop/main.py",
                "import fastapi\napi = fastapi.FastAPI()\napi.get('/')(lambda: 7)");
        assertThat(answer(project, "python")).isEqualTo("200 7");
    }

    @Test
    void django() throws Exception {
        String settings = "import os\nos.environ['DJANGO_SETTINGS_MODULE'] = 'shop.settings'\n";
        Path project = project(
                "by-django",
                "requirements.txt",
                "Django",
                "manage.py",
                settings + "from django.core import management\nmanagement.execute_from_command_line()",
                "shop/wsgi.py",
                settings + "from django.core import wsgi\napplication = wsgi.get_wsgi_application()",
                "shop/settings.py",
                "SECRET_KEY = 'k'\nALLOWED_HOSTS = ['*']\nROOT_URLCONF = 'shop.urls'\nSTATIC_URL = '/s/'\nSTATIC_ROOT = 's'\nSTATICFILES_DIRS = ['styles']\nINSTALLED_APPS = ['django.contrib.staticfiles']",
                "shop/urls.py",
                "from django import http, urls\nurlpatterns = [urls.path('', lambda _: http.HttpResponse(open('s/a.css').read()))]",
                "styles/a.css",
                "collected");
        assertThat(answer(project, "python")).isEqualTo("200 collected");
    }

    @Test
    void go() throws Exception {
        Path project =
                project("by-go", "go.mod", "module shop\n\ngo 1.19\n", "page.txt", "go", "cmd/shop/main.go", """
                package main
                import ("net/http"; "os")
                func main() { http.ListenAndServe(":" + os.Getenv("PORT"), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, "page.txt") })) }
                """);
        // the stand-in has no compiler of C
        assertThat(answer(project, "go", "--build-arg", "CGO_ENABLED=0")).isEqualTo("200 go");
    }

    @Test
    void phpRunsItsPagesAndShowsNothingElse() throws Exception {
        Path project = project(
                "by-php",
                "composer.json",
                "{\"autoload\": {\"classmap\": [\"src\"]}, \"repositories\": [{\"packagist.org\": false}]}",
                "src/Shop.php",
                "<?php class Shop { const NAME = 'php'; }",
                "index.php",
                "<?php require 'vendor/autoload.php'; error_log('logged'); echo Shop::NAME, $_SERVER['REQUEST_URI'];");
        build(project, "php");
        try (RunningImage image = start(project)) {
            assertThat(image.get("/a/route")).isEqualTo("200 php/a/route");
            assertThat(Stream.of("/.httpd.conf", "/composer.json", "/vendor/autoload.php")
                            .map(image::get))
                    .allMatch(answer -> answer.startsWith("403"));
            assertThat(image.stop()).contains("logged");
        }
    }

    @Test
    void ruby() throws Exception {
        Path project = project(
                "by-ruby",
                "Gemfile",
                "gem 'puma'\ngem 'rack'",
                "vendor/cache/.keep",
                "",
                "config.ru",
                "run ->(_) { [200, {}, ['ruby']] }");
        assertThat(answer(project, "ruby")).isEqualTo("200 ruby");
    }

    private static String javaServer(int status) {
        return """
                public class Shop { public static void main(String[] none) throws Exception {
                  com.sun.net.httpserver.HttpServer server = com.sun.net.httpserver.HttpServer.create(new java.net.InetSocketAddress(Integer.parseInt(System.getenv("PORT"))), 0);
                  server.createContext("/", exchange -> exchange.sendResponseHeaders(%d, -1));
                  server.start();
                } }
                """.formatted(status);
    }

    private String answer(Path project, String language, String... more) throws Exception {
        build(project, language, more);
        try (RunningImage image = start(project)) {
            String answer = image.get("/");
            image.stop();
            return answer;
        }
    }

    private JsonNode build(Path project, String language, String... more) throws Exception {
        return json(arguments(project, language, more));
    }

    private String[] arguments(Path project, String language, String... more) throws Exception {
        Path script = Path.of(System.getProperty("statemesh.root"), "tests/acceptance/stand-in-images");
        SystemProgram.Result made = SystemProgram.of(List.of(script.toString(), language))
                .limit(Duration.ofMinutes(30))
                .run();
        assertThat(made.exitCode()).as(made.output()).isZero();
        built.add(image(project));
        String standIn = "localhost/stand-in/" + language;
        List<String> arguments =
                new ArrayList<>(List.of("deploy", project.toString(), "--base-image", standIn, "--no-wait"));
        // by another name, so that what has two stages with the real images has them here
        if (!List.of("node", "python", "ruby").contains(language)) {
            arguments.addAll(List.of("--build-image", standIn + ":latest"));
        }
        if (!Files.exists(project.resolve("index.html"))) {
            arguments.addAll(List.of("--port", String.valueOf(port)));
        }
        if (language.equals("python")) {
            // the frameworks are Debian's, which need other versions of each other than they say
            arguments.addAll(List.of("--build-arg", "PIP_NO_INDEX=1", "--build-arg", "PIP_NO_DEPS=1"));
        }
        arguments.addAll(List.of(more));
        return arguments.toArray(String[]::new);
    }

    private RunningImage start(Path project) throws Exception {
        return new RunningImage(image(project), port, home.resolve("log"));
    }

    private static String layers(Path project) throws Exception {
        return RunningImage.buildah(
                        "inspect", "--type", "image", "--format", "{{.OCIv1.RootFS.DiffIDs}}", image(project))
                .replaceFirst(" \\S+$", "");
    }

    private static String image(Path project) {
        return "localhost/statemesh/default/" + project.getFileName();
    }
}
