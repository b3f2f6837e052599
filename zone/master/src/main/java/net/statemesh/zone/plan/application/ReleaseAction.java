// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.ReleaseFailure;
import net.statemesh.api.application.ReleaseSpec;
import net.statemesh.api.application.ReleaseStatus;

/** An action on an application's releases. */
public sealed interface ReleaseAction {
    /** Creates the release of an accepted spec. */
    record Keep(Release release) implements ReleaseAction {}

    record Report(Release release, ReleaseStatus status) implements ReleaseAction {}

    /** Restores the code and settings of {@code to}, because {@code from} failed. */
    record RollBack(Release from, Release to, ReleaseFailure failure) implements ReleaseAction {
        public ApplicationSpec template() {
            return ReleaseHistory.restored(from, to);
        }
    }

    /** Replaces the spec of a release that shows the value of a variable that has become a secret. */
    record Conceal(Release release, ReleaseSpec spec) implements ReleaseAction {}

    /** Deletes an old release. */
    record Forget(Release release) implements ReleaseAction {}
}
