// SPDX-License-Identifier: Apache-2.0
/** Copies the changes that people make from the API server's audit log to the audit trails of their projects. */
@NullMarked
package net.statemesh.console.audit;

import org.jspecify.annotations.NullMarked;
