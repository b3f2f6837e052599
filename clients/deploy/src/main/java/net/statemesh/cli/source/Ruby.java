// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds Rails and Rack projects with Bundler. */
final class Ruby implements Language {
    private static final String MANIFEST = "Gemfile";
    private static final String LOCK = "Gemfile.lock";
    private static final String VERSION_FILE = ".ruby-version";
    private static final List<String> LINES = List.of("3.4", "3.3", "3.2", "3.1", "3.0", "2.7");

    @Override
    public SourceKind kind() {
        return SourceKind.RUBY;
    }

    @Override
    public List<String> markers() {
        return List.of(MANIFEST);
    }

    @Override
    public String programs() {
        return "ruby|bundle|rails|rackup|puma";
    }

    @Override
    public Recipe recipe(SourceFiles files, String marker, @Nullable String start) {
        Version version = Version.choose(wish(files), LINES);
        // The slim image cannot compile Puma and the database drivers.
        Recipe recipe = new Recipe("Ruby", version, "ruby:" + version.number());
        recipe.tools.add("Bundler");
        recipe.environment.put("GEM_HOME", Recipe.HOME + "/gems");
        recipe.environment.put("PATH", Recipe.HOME + "/gems/bin:$PATH");
        recipe.environment.put("BUNDLE_APP_CONFIG", Recipe.HOME + "/.bundle");
        recipe.environment.put("BUNDLE_WITHOUT", "development:test");
        recipe.environment.put("RACK_ENV", "production");
        recipe.caches.put("BUNDLE_USER_CACHE", Recipe.CACHE + "/bundler");
        recipe.caches.put("BUNDLE_GLOBAL_GEM_CACHE", "true");
        boolean vendored = files.hasFolder("vendor/cache");
        recipe.install = "bundle install" + (vendored ? " --local --no-cache" : "");
        if (!vendored
                && !files.containsMatch(MANIFEST, "^[^#\\n]*\\b(gemspec|path|eval_gemfile|require_relative|File)\\b")) {
            recipe.manifests = files.present(MANIFEST, LOCK, VERSION_FILE, ".tool-versions");
            // Copying the sources restores the lock file, without the platform that Bundler may have added.
            recipe.finish = files.has(LOCK) ? "bundle install --local --quiet" : "";
        }
        boolean rails = files.has("config/application.rb") && files.has("bin/rails");
        if (rails) {
            rails(files, recipe);
        }
        recipe.start = start != null ? start : start(files, rails);
        return recipe;
    }

    private static void rails(SourceFiles files, Recipe recipe) {
        recipe.tools.add("Rails");
        recipe.environment.put("RAILS_ENV", "production");
        recipe.environment.put("RAILS_LOG_TO_STDOUT", "1");
        recipe.environment.put("RAILS_SERVE_STATIC_FILES", "1");
        if (files.containsMatch(LOCK, "^ +(sprockets-rails|propshaft) ") && files.hasFolder("app/assets")) {
            recipe.build = "SECRET_KEY_BASE=unused bundle exec rails assets:precompile";
        }
        recipe.notes.add("Rails needs SECRET_KEY_BASE or RAILS_MASTER_KEY in its environment");
    }

    private static String start(SourceFiles files, boolean rails) {
        if (rails) {
            return "bundle exec rails server --binding 0.0.0.0 --port $PORT";
        }
        if (!files.has("config.ru")) {
            throw SourceErrors.noStart(MANIFEST, "bin/rails and config.ru", "add a config.ru");
        }
        return files.containsMatch(MANIFEST, "^\\h*gem\\W+puma['\"]")
                ? "bundle exec puma --bind tcp://0.0.0.0:$PORT"
                : "bundle exec rackup --host 0.0.0.0 --port $PORT";
    }

    /** Prefers the Gemfile's version, because Bundler rejects any other. */
    private static Optional<Version.Constraint> wish(SourceFiles files) {
        return files.find(MANIFEST, "^\\h*ruby[ (]+((?:['\"][^'\"]+['\"][, ]*)+)")
                .map(text -> new Version.Constraint(MANIFEST, text).without("['\"]"))
                .or(() -> Version.Constraint.in(files, VERSION_FILE))
                .or(() -> Version.Constraint.ofTool(files, "ruby"))
                .map(wish -> wish.without("^ruby-|-?p\\d+$"));
    }
}
