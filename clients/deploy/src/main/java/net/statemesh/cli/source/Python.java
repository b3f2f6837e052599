// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds Python projects that use pip, uv, Poetry or Pipenv. */
final class Python implements Language {
    private static final String PROJECT = "pyproject.toml";
    private static final String REQUIREMENTS = "requirements.txt";
    private static final List<String> LINES = List.of("3.13", "3.14", "3.12", "3.11", "3.10", "3.9", "3.8");
    private static final String PIP = "python -m pip install --user --disable-pip-version-check ";
    private static final String LISTED = "/tmp/requirements.txt";
    /** Matches dependencies that have no wheels or come from git. */
    private static final String COMPILED = "(?i)^[^#\\n]*(\\b(psycopg2|mysqlclient|uwsgi)(?![\\w-])|git\\+)";

    @Override
    public SourceKind kind() {
        return SourceKind.PYTHON;
    }

    @Override
    public List<String> markers() {
        return List.of(REQUIREMENTS, PROJECT, "Pipfile");
    }

    @Override
    public String programs() {
        return "python[\\d.]*|gunicorn|uvicorn|flask|fastapi|daphne|hypercorn|celery|streamlit";
    }

    @Override
    public Recipe recipe(SourceFiles files, String marker, @Nullable String start) {
        Version version = Version.choose(wish(files), LINES);
        List<String> lists = Stream.concat(Stream.of(marker), files.matching("requirements/[^/]+\\.txt").stream())
                .toList();
        boolean compiles = lists.stream().anyMatch(list -> files.containsMatch(list, COMPILED));
        Recipe recipe = new Recipe("Python", version, "python:" + version.number() + (compiles ? "" : "-slim"));
        recipe.environment.put("PYTHONUNBUFFERED", "1");
        recipe.environment.put(
                "PYTHONPATH", Recipe.FOLDER + (files.hasFolder("src") ? ":" + Recipe.FOLDER + "/src" : ""));
        recipe.environment.put("PATH", Recipe.HOME + "/.local/bin:$PATH");
        recipe.caches.put("XDG_CACHE_HOME", Recipe.CACHE);
        install(files, marker, version, recipe);
        PythonStart.describe(files, marker, start, recipe);
        // Projects that only used their development server list no production server. pip keeps an installed one.
        Stream.of("gunicorn", "uvicorn")
                .filter(server -> start == null && recipe.start.startsWith("python -m " + server))
                .forEach(server -> recipe.install = Recipe.chain(recipe.install, PIP + server));
        return recipe;
    }

    private static void install(SourceFiles files, String marker, Version version, Recipe recipe) {
        String lock = marker.equals(REQUIREMENTS)
                ? ""
                : files.first("uv.lock", "poetry.lock", "Pipfile.lock").orElse("");
        String source = lock.isEmpty() ? marker : lock;
        recipe.tools.add("pip (" + source + ")");
        boolean listsItself = files.containsMatch(PROJECT, "^\\[project]")
                && !files.containsMatch(PROJECT, "^dynamic *=.*dependencies")
                && !version.isBefore("3.11");
        String list = switch (source) {
            case "uv.lock" -> withTool("uv", "uv export --frozen --no-dev --no-emit-project --no-hashes");
            case "poetry.lock" -> withTool("poetry poetry-plugin-export", "poetry export --without-hashes");
            case "Pipfile.lock" -> withTool("pipenv", "pipenv requirements");
            case "Pipfile" -> withTool("pipenv", "pipenv lock && /tmp/tool/bin/pipenv requirements");
            case PROJECT ->
                listsItself
                        ? "python -c 'import tomllib; print(*tomllib.load(open(\"" + PROJECT
                                + "\", \"rb\"))[\"project\"].get(\"dependencies\", []), sep=chr(10))' > " + LISTED
                        : "";
            default -> "";
        };
        boolean installsItself = list.isEmpty() && source.equals(PROJECT);
        recipe.install =
                installsItself ? PIP + "." : Recipe.chain(list, PIP + "-r " + (list.isEmpty() ? REQUIREMENTS : LISTED));
        boolean readsSources = installsItself
                || (marker.equals(REQUIREMENTS)
                        ? files.containsMatch(
                                marker,
                                "^\\h*(-[rcef]|--(requirement|constraint|editable|find-links)|\\.|[^#\\n:]*(/|\\.whl\\b))|file:")
                        : files.containsMatch(marker, "\\b(path|workspace) *=|uv\\.workspace|file:"));
        if (!readsSources) {
            recipe.manifests = marker.equals(REQUIREMENTS) ? List.of(marker) : files.present(PROJECT, "Pipfile", lock);
        }
    }

    /** Exports the locked requirements with a temporary tool, which stays out of the image. */
    private static String withTool(String packages, String command) {
        return Recipe.chain(
                "python -m venv /tmp/tool",
                "/tmp/tool/bin/pip install --quiet " + packages,
                "/tmp/tool/bin/" + command + " > " + LISTED,
                "rm -r /tmp/tool");
    }

    private static Optional<Version.Constraint> wish(SourceFiles files) {
        return Version.Constraint.in(files, ".python-version")
                .or(() -> Version.Constraint.in(files, "runtime.txt"))
                .or(() -> Version.Constraint.ofTool(files, "python"))
                .or(() -> Version.Constraint.at(files, PROJECT, "^\\h*(?:requires-)?python\\h*=\\h*['\"]([^'\"]+)"))
                .or(() ->
                        Version.Constraint.at(files, "Pipfile", "^\\h*python_(?:full_)?version\\h*=\\h*['\"]([^'\"]+)"))
                .map(wish -> wish.without("(?i)^c?python[-@ ]?"));
    }
}
