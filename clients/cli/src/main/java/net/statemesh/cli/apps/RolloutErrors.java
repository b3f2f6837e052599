// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

/** The earlier name of the error codes of rollouts, for programs that were compiled against it. */
public final class RolloutErrors extends net.statemesh.cli.application.RolloutErrors {
    private RolloutErrors() {}
}
