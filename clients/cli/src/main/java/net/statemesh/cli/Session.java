// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.nio.file.Path;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.url.FirstAnswer;
import org.jspecify.annotations.Nullable;

/** What one run of a command has at hand. */
public final class Session {
    private final Environment environment;
    private final GlobalOptions options;

    Session(Environment environment, GlobalOptions options) {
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
        return new Session(environment, changed);
    }

    /** Results on standard output, progress on standard error. */
    public Console console() {
        return new Console(
                environment.out(),
                environment.err(),
                environment.colours(),
                options.quiet(),
                environment.redrawsProgress());
    }

    /** The zone's API; close it. */
    public ApiClient api() {
        return new ApiClient(context().identity());
    }

    /** Asks applications for answers as customers do; trusts the zone's public CA where the zone's folder has it. */
    public FirstAnswer firstAnswer() {
        return FirstAnswer.of(context().publicAuthority(), () -> {
            try (ApiClient api = api()) {
                return api.find(ApiPaths.zoneSettings())
                        .filter(settings -> !settings.at("/data/acme").asText().isEmpty())
                        .isPresent();
            }
        });
    }

    /** Zone and project of this run, and where each value came from. */
    public ZoneContext context() {
        return ZoneContext.resolve(environment, options.data());
    }
}
