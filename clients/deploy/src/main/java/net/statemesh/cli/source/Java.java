// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Java, by Maven or Gradle. */
final class Java implements Language {
    private static final String USUAL_RELEASE = "21";
    /** Those with long-term support, which have images; each builds for the releases before it. */
    private static final List<Integer> RELEASES = List.of(8, 11, 17, 21, 25);

    private static final String GRADLE_WRAPPER = "gradle/wrapper/gradle-wrapper.jar";
    private static final String GRADLE_RELEASE =
            "^[^/\\n]*?(?:JavaLanguageVersion\\.of\\(|jvmToolchain\\(|(?:source|target)Compatibility *=? *(?:JavaVersion\\.VERSION_)?)['\"]?(\\d[\\d._]*)";
    /**
     * As Spring Boot's manual advises from 3.3 on: jars inside a jar cost every start a third more. One with another launcher, which reads paths of
     * its own, stays as it is; so does one that Spring will not unpack, such as a jar that is a script too.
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
        Optional<Version.Wish> built = maven
                ? Pom.read(files).release()
                : scripts.stream()
                        .flatMap(script -> Version.Wish.at(files, script, GRADLE_RELEASE).stream())
                        .findFirst();
        Version version = Version.Wish.at(
                        files, "system.properties", "^\\h*java\\.runtime\\.version\\h*[=:]\\h*['\"]?([^\\s'\"]+)")
                .or(() -> Version.Wish.in(files, ".java-version"))
                .or(() -> Version.Wish.ofTool(files, "java"))
                .or(() -> built)
                .map(Java::release)
                .orElse(new Version(USUAL_RELEASE, ""));
        Recipe recipe = new Recipe("Java", version, "eclipse-temurin:" + version.number() + "-jre");
        String found = maven ? maven(recipe, version) : gradle(files, scripts, recipe, version);
        if (start != null) {
            recipe.start = start;
            recipe.finish = "";
        } else {
            // Spring Boot, Quarkus and Micronaut put these above their files
            recipe.start = "SERVER_PORT=$PORT QUARKUS_HTTP_PORT=$PORT MICRONAUT_SERVER_PORT=$PORT " + found;
        }
        return recipe;
    }

    /** Gives the start command. */
    private static String maven(Recipe recipe, Version version) {
        recipe.tools.add("Maven");
        recipe.buildImage = Recipe.LIBRARY + "maven:3-eclipse-temurin-" + version.number();
        recipe.caches.put(
                "MAVEN_OPTS",
                "'-Dmaven.repo.local=" + Recipe.CACHE + "/maven -XX:TieredStopAtLevel=1 -XX:+UseSerialGC'");
        recipe.caches.put("MAVEN_CONFIG", ""); // the image sets it to a folder, which mvnw takes for an argument
        recipe.build = "mvn --batch-mode --no-transfer-progress -Dmaven.test.skip=true package";
        return startsJar(recipe, "target", "target/quarkus-app/quarkus-run.jar");
    }

    /** Gives the start command. */
    private static String gradle(SourceFiles files, List<String> scripts, Recipe recipe, Version version) {
        boolean wrapped = files.has(GRADLE_WRAPPER);
        recipe.tools.add("Gradle");
        recipe.buildImage = Recipe.LIBRARY
                + (wrapped ? "eclipse-temurin:" + version.number() + "-jdk" : "gradle:jdk" + version.number());
        recipe.caches.put("GRADLE_USER_HOME", Recipe.CACHE + "/gradle");
        Predicate<String> uses = regex -> scripts.stream().anyMatch(script -> files.says(script, regex));
        // not by gradlew, which often has lost its mode or has the line ends of Windows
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

    /** Only the build knows the name. Of each module's jars that can be run, the largest has the dependencies in it. */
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

    /** @param search adds what it finds to the shell's arguments */
    private static String theOnly(String search, String what, String link) {
        return "{ " + search + "; [ $# = 1 ] || { echo \"the build must make one " + what
                + ", and made $#: $*\"; false; }; } && ln -sf \"$1\" " + link;
    }

    /** From {@code 17}, {@code 1.8}, {@code 1_8}, {@code 21.0.2} or {@code temurin-21.0.2+13}. */
    private static Version release(Version.Wish wish) {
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
