// SPDX-License-Identifier: Apache-2.0
/**
 * Defines the errors that users see. Each has a stable code, a one-sentence message, evidence and suggested next steps.
 *
 * <p>Start with {@link net.statemesh.api.error.StateMeshException}. Each module declares its own
 * {@link net.statemesh.api.error.ErrorCode} constants, and the {@link net.statemesh.api.error.ErrorKind} of a code
 * determines a command's exit code.
 */
@NullMarked
package net.statemesh.api.error;

import org.jspecify.annotations.NullMarked;
