// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Detects the start command of a Python project. */
final class PythonStart {
    private static final String GUNICORN = "python -m gunicorn --bind 0.0.0.0:$PORT ";
    private static final String UVICORN = "python -m uvicorn --host 0.0.0.0 --port $PORT ";
    private static final String MODULES = "(src/)?(\\w+/){0,2}\\w+\\.py";

    private PythonStart() {}

    static void describe(SourceFiles files, String marker, @Nullable String given, Recipe recipe) {
        Optional<String> django = files.has("manage.py") ? django(files, recipe) : Optional.empty();
        recipe.start = Optional.ofNullable(given)
                .or(() -> django)
                .or(() -> framework(files, "FastAPI", UVICORN, "--factory %s:create_app", recipe))
                .or(() -> framework(files, "Flask", GUNICORN, "'%s:create_app()'", recipe))
                .or(() -> streamlit(files, recipe))
                .or(() -> files.first("main.py", "app.py", "server.py").map(file -> "python " + file))
                .orElseThrow(() -> SourceErrors.noStart(
                        marker,
                        "manage.py with a wsgi.py (Django), `app = FastAPI(`, `app = Flask(`, create_app, main.py, app.py, server.py",
                        "name the program main.py"));
        listenOnPort(files, marker, recipe);
        if (recipe.start.matches("python3? \\w+\\.py")) {
            recipe.readPort(files, recipe.start.replaceFirst(".* ", ""), "(?i)\\bport *= *(\\d{2,5})\\b");
        }
    }

    /** Sets variables for servers that would otherwise listen on loopback and their own default port. */
    private static void listenOnPort(SourceFiles files, String marker, Recipe recipe) {
        if (recipe.start.contains("streamlit ")) {
            recipe.environment.put("STREAMLIT_SERVER_HEADLESS", "true");
            recipe.portVariables.add("STREAMLIT_SERVER_PORT");
        } else if (recipe.start.contains("uvicorn ") && !recipe.start.startsWith(UVICORN)) {
            recipe.environment.put("UVICORN_HOST", "0.0.0.0");
            recipe.portVariables.add("UVICORN_PORT");
        } else if (recipe.start.matches(".*\\bflask\\b.* run\\b.*")) {
            recipe.environment.put("FLASK_RUN_HOST", "0.0.0.0");
            recipe.portVariables.add("FLASK_RUN_PORT");
        } else if (files.containsMatch(marker, "(?i)^\\W*gradio\\b")) {
            recipe.environment.put("GRADIO_SERVER_NAME", "0.0.0.0");
            recipe.portVariables.add("GRADIO_SERVER_PORT");
        }
    }

    /**
     * Finds Streamlit's main script: one with a customary name, or else the one nearest to the root. Scripts in
     * {@code pages} are subpages.
     */
    private static Optional<String> streamlit(SourceFiles files, Recipe recipe) {
        Optional<String> main = Stream.concat(
                        files.present("streamlit_app.py", "app.py", "main.py", "Home.py").stream(),
                        files.matching("(?!(.*/)?pages/)" + MODULES).stream())
                .filter(file -> files.containsMatch(file, "^(?:import|from) +streamlit\\b"))
                .findFirst();
        main.ifPresent(file -> recipe.tools.add("Streamlit"));
        return main.map(file -> "python -m streamlit run " + file + " --server.address 0.0.0.0 --server.port $PORT");
    }

    private static Optional<String> django(SourceFiles files, Recipe recipe) {
        recipe.tools.add("Django");
        List<String> settings = files.matching("(.*/)?settings(/\\w+|\\w*)\\.py");
        if (settings.stream().anyMatch(file -> files.containsMatch(file, "^STATIC_ROOT *="))) {
            recipe.build = "python manage.py collectstatic --noinput";
        }
        settings.stream()
                .filter(file -> files.containsMatch(file, "^ALLOWED_HOSTS *= *\\[ *]"))
                .forEach(
                        file -> recipe.notes.add(
                                "ALLOWED_HOSTS in " + file
                                        + " is empty, so Django returns 400: fill it from a variable, and deploy with -e 'NAME=$(INGRESS_DOMAIN)'"));
        return files.matching("(src/)?(\\w+/){0,2}wsgi\\.py").stream()
                .findFirst()
                .map(file -> GUNICORN + module(file) + ":application");
    }

    /** Finds a framework's application object. {@code factory} is the server's argument for a factory function. */
    private static Optional<String> framework(
            SourceFiles files, String name, String server, String factory, Recipe recipe) {
        String made = "(?: *:[^=\\n]+)? *= *(?:\\w+\\.)?" + name + "\\(";
        for (String file : files.matching(MODULES)) {
            Optional<String> application = files.find(file, "^(\\w+)" + made)
                    .map(variable -> module(file) + ":" + variable)
                    .or(() -> Optional.of(factory.replace("%s", module(file)))
                            .filter(call -> files.containsMatch(file, "^def create_app\\(")
                                    && files.containsMatch(file, made)));
            if (application.isPresent()) {
                recipe.tools.add(name);
                return application.map(found -> server + found);
            }
        }
        return Optional.empty();
    }

    private static String module(String file) {
        return file.replaceFirst("^src/(?!__init__)", "")
                .replaceFirst("(/__init__)?\\.py$", "")
                .replace('/', '.');
    }
}
