// SPDX-License-Identifier: Apache-2.0
/** Records which stores are in use, so that the API server can refuse to delete them. */
@NullMarked
package net.statemesh.zone.inuse;

import org.jspecify.annotations.NullMarked;
