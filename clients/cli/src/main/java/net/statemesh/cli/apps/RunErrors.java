// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

/** The earlier name of the error codes of runs, for programs that were compiled against it. */
public final class RunErrors extends net.statemesh.cli.application.RunErrors {
    private RunErrors() {}
}
