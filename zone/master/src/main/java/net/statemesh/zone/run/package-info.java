// SPDX-License-Identifier: Apache-2.0
/** Carries out what is planned for runs. */
@NullMarked
package net.statemesh.zone.run;

import org.jspecify.annotations.NullMarked;
