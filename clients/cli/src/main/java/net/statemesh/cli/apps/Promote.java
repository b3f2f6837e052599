// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.application.Phase;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.ApplicationView;
import picocli.CommandLine.Command;

/** {@code apps promote}. */
@Command(mixinStandardHelpOptions = true)
public final class Promote extends ChangeVerb {
    public Promote(Session session) {
        super(session);
    }

    @Override
    ObjectNode patchOf(ApplicationView application) {
        return application.object().at("/spec/canaryPercent").isMissingNode()
                ? object()
                : object().putNull("canaryPercent");
    }

    @Override
    Phase wanted(ApplicationView application) {
        return application.wantedReplicas() == 0 ? Phase.STOPPED : Phase.SERVING;
    }

    @Override
    String done(ApplicationView application) {
        return "the newest release gets all requests";
    }
}
