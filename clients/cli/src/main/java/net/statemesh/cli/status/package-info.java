// SPDX-License-Identifier: Apache-2.0
/** The health of a zone, as its administrator's credentials show it. */
@NullMarked
package net.statemesh.cli.status;

import org.jspecify.annotations.NullMarked;
