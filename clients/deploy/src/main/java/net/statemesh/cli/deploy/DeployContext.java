// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.time.Duration;
import java.util.Optional;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.UrlCheck;
import net.statemesh.cli.build.SourceBuilder;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.url.FirstAnswer;

/** What all steps of a deploy share. */
record DeployContext(
        Applications applications, SourceBuilder builder, Optional<FirstAnswer> urlCheck, DeployListener listener) {
    DeployContext silent() {
        return new DeployContext(applications, builder, urlCheck, DeployListener.SILENT);
    }

    /** Throws if the URL is not routed in time. It does nothing without a {@code urlCheck}. */
    void awaitUrl(ApplicationView application, Duration timeout) {
        urlCheck.ifPresent(check -> UrlCheck.await(check, application, listener, timeout));
    }
}
