// SPDX-License-Identifier: Apache-2.0
/**
 * Names that identify users and the owners of images. The CLI, the master, the token service and the node agent share
 * them.
 */
@NullMarked
package net.statemesh.api.access;

import org.jspecify.annotations.NullMarked;
