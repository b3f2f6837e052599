// SPDX-License-Identifier: Apache-2.0
/** Commands that run once, to their end: by hand, by a schedule, or before a release. */
@NullMarked
package net.statemesh.api.run;

import org.jspecify.annotations.NullMarked;
