// SPDX-License-Identifier: Apache-2.0
/** The encoding and signing of consensus events. */
@NullMarked
package net.statemesh.validator.event;

import org.jspecify.annotations.NullMarked;
