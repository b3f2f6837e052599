// SPDX-License-Identifier: Apache-2.0
/** The Run resource: a command that runs once, started manually, by a schedule, or before a release. */
@NullMarked
package net.statemesh.api.run;

import org.jspecify.annotations.NullMarked;
