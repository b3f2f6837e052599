// SPDX-License-Identifier: Apache-2.0
/** The Volume resource, and the names and ports that the components of replicated block storage share. */
@NullMarked
package net.statemesh.api.volume;

import org.jspecify.annotations.NullMarked;
