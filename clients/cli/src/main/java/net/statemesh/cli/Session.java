// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.url.FirstAnswer;
import org.jspecify.annotations.Nullable;

/**
 * The environment, options and zone access of one command invocation. Parsing fills in the options after the commands
 * are constructed. Nothing is cached, and threads may then share a session.
 */
public final class Session {
    private final Environment environment;
    private final GlobalOptions options;

    /** Shared with the sessions that are derived from this one. */
    private final AtomicBoolean declined;

    Session(Environment environment, GlobalOptions options) {
        this(environment, options, new AtomicBoolean());
    }

    private Session(Environment environment, GlobalOptions options, AtomicBoolean declined) {
        this.declined = declined;
        this.environment = environment;
        this.options = options;
    }

    public Environment environment() {
        return environment;
    }

    public GlobalOptions options() {
        return options;
    }

    /** Returns a session that uses the credentials in another folder, as {@code --data} does. */
    public Session in(Path folder) {
        return with(folder, options.quiet);
    }

    /** Returns a session that prints no progress. */
    public Session quiet() {
        return with(options.data, true);
    }

    private Session with(@Nullable Path data, boolean quiet) {
        GlobalOptions changed = new GlobalOptions();
        changed.data = data;
        changed.quiet = quiet;
        changed.debug = options.debug;
        return new Session(environment, changed, declined);
    }

    /** Records that the user has declined a confirmation. */
    void decline() {
        declined.set(true);
    }

    /** Returns the exit code for a command's result. A declined command has not succeeded, so {@code &&} must stop. */
    int exitCode(int result) {
        return declined.get() ? ErrorKind.USER.exitCode() : result;
    }

    public Console console() {
        return new Console(
                environment.out(),
                environment.err(),
                environment.colours(),
                options.quiet(),
                environment.redrawsProgress());
    }

    /** Opens a client for the zone's API. The caller must close it. */
    public ApiClient api() {
        return new ApiClient(context().identity());
    }

    /** Returns the check for application URLs. It trusts the zone's public CA if the credentials include it. */
    public FirstAnswer firstAnswer() {
        return FirstAnswer.of(context().publicAuthority(), () -> {
            try (ApiClient api = api()) {
                return api.find(ApiPaths.zoneSettings())
                        .filter(settings -> !settings.at("/data/acme").asText().isEmpty())
                        .isPresent();
            }
        });
    }

    public ZoneContext context() {
        return ZoneContext.resolve(environment, options.data());
    }
}
