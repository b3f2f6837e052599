// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds PHP projects for Apache httpd, with Composer if there is a composer.json. */
final class Php implements Language {
    private static final String MANIFEST = "composer.json";
    private static final List<String> LINES = List.of("8.4", "8.3", "8.2", "8.1", "8.0", "7.4");
    /** Matches Heroku's start command, whose argument is the document root. */
    private static final Pattern HEROKU =
            Pattern.compile("\\S*heroku-php-(?:apache2|nginx)(?: +-\\w +\\S+)*(?: +([\\w.][\\w./-]*))?");
    /** The extensions in the official PHP image. */
    private static final String BUILT_IN =
            "ext-(ctype|curl|date|dom|fileinfo|filter|hash|iconv|json|libxml|mbstring|mysqlnd|openssl|pcre|pdo|pdo_sqlite|phar|posix|random|readline|reflection|session|simplexml|sodium|spl|sqlite3|tokenizer|xml|xmlreader|xmlwriter|zlib)";

    private static final String MODULES =
            "mpm_prefork authz_core authz_host access_compat alias autoindex dir env expires filter deflate headers mime negotiation rewrite setenvif";
    private static final String CONFIGURATION = ".httpd.conf";

    @Override
    public SourceKind kind() {
        return SourceKind.PHP;
    }

    @Override
    public List<String> markers() {
        return List.of(MANIFEST, "index.php", "public/index.php");
    }

    /** Also recognises a site with an index.html and PHP scripts, which has none of the markers. */
    @Override
    public Optional<String> marker(SourceFiles files) {
        return Language.super
                .marker(files)
                .or(() -> files.matching(".*\\.php").stream().findFirst().filter(_ -> files.has("index.html")));
    }

    @Override
    public String programs() {
        return "php|heroku-php-\\w+";
    }

    @Override
    public Recipe recipe(SourceFiles files, String marker, @Nullable String start) {
        JsonNode needs = files.has(MANIFEST) ? files.json(MANIFEST).path("require") : MissingNode.getInstance();
        Version version = Version.choose(
                Version.Constraint.at(MANIFEST, needs.path("php")).or(() -> Version.Constraint.ofTool(files, "php")),
                LINES);
        Recipe recipe = new Recipe("PHP", version, "php:" + version.number() + "-apache");
        recipe.instructions.add("STOPSIGNAL SIGTERM");
        if (files.has(MANIFEST)) {
            composer(needs, recipe);
        }
        Matcher heroku = HEROKU.matcher(start == null ? "" : start);
        if (start != null && !heroku.matches()) {
            recipe.start = start;
            return recipe;
        }
        String served = start != null
                ? Objects.requireNonNullElse(heroku.group(1), "")
                : files.first("public/index.php", "web/index.php", "index.php", "index.html")
                        .map(index -> index.replaceFirst("index\\.\\w+", ""))
                        .orElseThrow(() -> SourceErrors.noStart(
                                marker, "index.php at the top, in public and in web", "add public/index.php"));
        recipe.finish = "printf '%s\\n' "
                + configuration(served).stream().map(Shell::quoted).collect(Collectors.joining(" ")) + " > "
                + CONFIGURATION;
        recipe.start = "apache2 -DFOREGROUND -f " + Recipe.FOLDER + "/" + CONFIGURATION;
        return recipe;
    }

    /** Installs dependencies in Composer's image, because the PHP image cannot unpack archives. */
    private static void composer(JsonNode needs, Recipe recipe) {
        recipe.tools.add("Composer");
        recipe.buildImage = Recipe.LIBRARY + "composer:2";
        recipe.caches.put("COMPOSER_CACHE_DIR", Recipe.CACHE + "/composer");
        recipe.install =
                "composer install --no-dev --no-interaction --no-progress --optimize-autoloader --ignore-platform-reqs";
        needs.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> name.matches("ext-\\w+")
                        && !name.toLowerCase(Locale.ROOT).matches(BUILT_IN))
                .forEach(name -> recipe.notes.add(MANIFEST + " asks for " + name
                        + ", which PHP's own image does not have: --base-image REF of one that has it"));
    }

    private static List<String> configuration(String served) {
        String root = (Recipe.FOLDER + "/" + served).replaceFirst("/+$", "");
        List<String> lines = new ArrayList<>();
        Stream.of(MODULES.split(" ", -1))
                .forEach(module ->
                        lines.add("LoadModule " + module + "_module /usr/lib/apache2/modules/mod_" + module + ".so"));
        lines.addAll(List.of(
                "Include /etc/apache2/mods-available/php*.load",
                "ServerName app",
                "ServerTokens Prod",
                "Listen ${PORT}",
                "DefaultRuntimeDir /tmp",
                "PidFile /tmp/httpd.pid",
                "ErrorLog \"|/bin/cat\"",
                "TypesConfig /etc/mime.types",
                "php_flag display_errors off",
                "php_flag log_errors on",
                "DocumentRoot " + root,
                "DirectoryIndex index.php index.html",
                "<Directory " + root + ">",
                "AllowOverride All",
                "FallbackResource /index.php",
                "</Directory>",
                "<FilesMatch \\.php$>",
                "SetHandler application/x-httpd-php",
                "</FilesMatch>",
                "<LocationMatch /\\.(?!well-known/)|^/(composer\\.(json|lock)|auth\\.json|Procfile)$>",
                "Require all denied",
                "</LocationMatch>",
                "<Directory " + Recipe.FOLDER + "/vendor>",
                "Require all denied",
                "</Directory>"));
        return lines;
    }
}
