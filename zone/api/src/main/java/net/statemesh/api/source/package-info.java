// SPDX-License-Identifier: Apache-2.0
/** The Git repository of an application, and the builds that the zone runs from it (ADR 112). */
@NullMarked
package net.statemesh.api.source;

import org.jspecify.annotations.NullMarked;
