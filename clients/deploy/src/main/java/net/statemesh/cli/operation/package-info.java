// SPDX-License-Identifier: Apache-2.0
/**
 * Changes that the CLI and the console both offer, and that a user confirms first. Each subpackage plans one family of
 * them. A client collects the input, shows the {@link net.statemesh.cli.operation.OperationPlan}, and runs the
 * {@link net.statemesh.cli.operation.Operation}. It decides nothing itself.
 */
@NullMarked
package net.statemesh.cli.operation;

import org.jspecify.annotations.NullMarked;
