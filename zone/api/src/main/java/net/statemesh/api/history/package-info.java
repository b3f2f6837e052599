// SPDX-License-Identifier: Apache-2.0
/** The History resource, which records what happened to an application, node or project. */
@NullMarked
package net.statemesh.api.history;

import org.jspecify.annotations.NullMarked;
