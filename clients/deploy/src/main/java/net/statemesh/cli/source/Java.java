// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds Java projects with Maven or Gradle. */
final class Java implements Language {
    private static final String USUAL_RELEASE = "21";
    /** The LTS releases, which have images. Each can also build for earlier releases. */
    private static final List<Integer> RELEASES = List.of(8, 11, 17, 21, 25);

    private static final String GRADLE_WRAPPER = "gradle/wrapper/gradle-wrapper.jar";
    private static final String GRADLE_RELEASE =
            "^[^/\\n]*?(?:JavaLanguageVersion\\.of\\(|jvmToolchain\\(|(?:source|target)Compatibility *=? *(?:JavaVersion\\.VERSION_)?)['\"]?(\\d[\\d._]*)";
    /**
     * Unpacks a Spring Boot jar, as its manual advises since 3.3, because nested jars make startup a third slower. It
     * skips jars with another launcher, which reads its own paths, and jars that Spring cannot unpack, such as those
     * with a launch script.
     */
    private static final String UNPACK_SPRING = "if "
            + Recipe.chain(
                    "grep -q launch.JarLauncher /tmp/main-class",
                    "grep -q BOOT-INF/lib/spring-boot-jarmode-tools \"$1\"",
                    "java -XX:TieredStopAtLevel=1 -Djarmode=tools -jar \"$1\" extract --destination .unpacked --application-filename app.jar 2>/dev/null",
                    "[ -s .unpacked/app.jar ]")
            + "; then ln -sf " + Recipe.FOLDER + "/.unpacked/app.jar \"$1\"; fi";

    @Override
    public SourceKind kind() {
        return SourceKind.JAVA;
    }

    @Override
    public List<String> markers() {
        return List.of("pom.xml", "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");
    }

    @Override
    public String programs() {
        return "java";
    }

    @Override
    public Recipe recipe(SourceFiles files, String marker, @Nullable String start) {
        boolean maven = marker.equals("pom.xml");
        List<String> scripts = files.matching("([^/]+/)?build\\.gradle(\\.kts)?");
        Optional<Version.Constraint> built = maven
                ? Pom.read(files).release()
                : scripts.stream()
                        .flatMap(script -> Version.Constraint.at(files, script, GRADLE_RELEASE).stream())
                        .findFirst();
        Version version = Version.Constraint.at(
                        files, "system.properties", "^\\h*java\\.runtime\\.version\\h*[=:]\\h*['\"]?([^\\s'\"]+)")
                .or(() -> Version.Constraint.in(files, ".java-version"))
                .or(() -> Version.Constraint.ofTool(files, "java"))
                .or(() -> built)
                .map(Java::release)
                .orElse(new Version(USUAL_RELEASE, ""));
        Recipe recipe = new Recipe("Java", version, "eclipse-temurin:" + version.number() + "-jre");
        String found = maven ? maven(recipe, version) : gradle(files, scripts, recipe, version);
        if (start != null) {
            recipe.start = start;
            recipe.finish = "";
        } else {
            // In Spring Boot, Quarkus and Micronaut, these variables override the configuration files.
            recipe.start = "SERVER_PORT=$PORT QUARKUS_HTTP_PORT=$PORT MICRONAUT_SERVER_PORT=$PORT " + found;
        }
        return recipe;
    }

    /** Configures a Maven build and returns the start command. */
    private static String maven(Recipe recipe, Version version) {
        recipe.tools.add("Maven");
        recipe.buildImage = Recipe.LIBRARY + "maven:3-eclipse-temurin-" + version.number();
        recipe.caches.put(
                "MAVEN_OPTS",
                "'-Dmaven.repo.local=" + Recipe.CACHE + "/maven -XX:TieredStopAtLevel=1 -XX:+UseSerialGC'");
        recipe.caches.put("MAVEN_CONFIG", ""); // The image sets a folder, which mvnw would pass as an argument.
        recipe.build = "mvn --batch-mode --no-transfer-progress -Dmaven.test.skip=true package";
        return startsJar(recipe, "target", "target/quarkus-app/quarkus-run.jar");
    }

    /** Configures a Gradle build and returns the start command. */
    private static String gradle(SourceFiles files, List<String> scripts, Recipe recipe, Version version) {
        boolean wrapped = files.has(GRADLE_WRAPPER);
        recipe.tools.add("Gradle");
        recipe.buildImage = Recipe.LIBRARY
                + (wrapped ? "eclipse-temurin:" + version.number() + "-jdk" : "gradle:jdk" + version.number());
        recipe.caches.put("GRADLE_USER_HOME", Recipe.CACHE + "/gradle");
        Predicate<String> uses = regex -> scripts.stream().anyMatch(script -> files.containsMatch(script, regex));
        // Avoid gradlew, which often has lost its executable bit or has Windows line endings.
        String gradle = (wrapped ? "java -cp " + GRADLE_WRAPPER + " org.gradle.wrapper.GradleWrapperMain" : "gradle")
                + " --no-daemon --build-cache ";
        if (uses.test("springframework\\.boot|spring\\.boot|quarkus|shadow")
                || !uses.test("^\\h*application\\b|['\"]application['\"]|io\\.ktor\\.plugin|micronaut")) {
            recipe.build = gradle + (uses.test("shadow") ? "shadowJar" : "assemble");
            return startsJar(recipe, "build/libs", "build/quarkus-app/quarkus-run.jar");
        }
        recipe.build = gradle + "installDist";
        recipe.finish = theOnly(
                "for f in build/install/*/bin/* */build/install/*/bin/*; do [ ! -f \"$f\" ] || [ \"${f%.bat}\" != \"$f\" ] || set -- \"$@\" \"$f\"; done",
                "start script", "app.sh");
        return "./app.sh";
    }

    /**
     * Adds a step that finds the jar, whose name only the build knows, and returns the start command. It takes a
     * module's largest runnable jar, which contains the dependencies.
     */
    private static String startsJar(Recipe recipe, String folder, String quarkus) {
        String jar = theOnly(
                "for d in . *; do for f in $(ls -S \"$d\"/" + folder + "/*.[jw]ar \"$d\"/" + quarkus
                        + " 2>/dev/null); do "
                        + "if (cd /tmp && rm -rf META-INF && jar xf \"" + Recipe.FOLDER
                        + "/$f\" META-INF/MANIFEST.MF && grep -s ^Main-Class: META-INF/MANIFEST.MF >> main-class); "
                        + "then set -- \"$@\" \"$f\"; break; fi; done; done",
                "jar with a Main-Class",
                "app.jar");
        recipe.finish = Recipe.chain(jar, UNPACK_SPRING);
        return "java -XX:MaxRAMPercentage=75 $JAVA_OPTS -jar app.jar";
    }

    /**
     * Returns a shell command that links to the only result of {@code search}, or fails. {@code search} appends its
     * results to the shell's arguments.
     */
    private static String theOnly(String search, String what, String link) {
        return "{ " + search + "; [ $# = 1 ] || { echo \"the build must make one " + what
                + ", and made $#: $*\"; false; }; } && ln -sf \"$1\" " + link;
    }

    /**
     * Parses a version such as {@code 17}, {@code 1.8}, {@code 1_8} or {@code temurin-21.0.2+13}, and rounds it up to
     * an LTS release.
     */
    private static Version release(Version.Constraint wish) {
        Matcher number = Pattern.compile("(?:[a-zA-Z][\\w-]*-)?(?:1[._])?(\\d{1,2})(?:[._+u-].*)?")
                .matcher(wish.text());
        if (!number.matches()) {
            throw Version.unknown(wish, USUAL_RELEASE);
        }
        int asked = Integer.parseInt(number.group(1));
        return new Version(
                String.valueOf(RELEASES.stream()
                        .filter(release -> release >= asked)
                        .findFirst()
                        .orElse(asked)),
                wish.file());
    }
}
