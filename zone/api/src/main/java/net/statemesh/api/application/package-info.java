// SPDX-License-Identifier: Apache-2.0
/** The Application and Release resources. Start with {@code ApplicationSpec}. */
@NullMarked
package net.statemesh.api.application;

import org.jspecify.annotations.NullMarked;
