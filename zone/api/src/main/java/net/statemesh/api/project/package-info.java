// SPDX-License-Identifier: Apache-2.0
/** The Project resource: a namespace with an owner, a quota and network isolation. */
@NullMarked
package net.statemesh.api.project;

import org.jspecify.annotations.NullMarked;
