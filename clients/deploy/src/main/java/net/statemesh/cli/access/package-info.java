// SPDX-License-Identifier: Apache-2.0
/** Logins, project members and the audit trail as Kubernetes objects. The CLI and the console share these classes. */
@NullMarked
package net.statemesh.cli.access;

import org.jspecify.annotations.NullMarked;
