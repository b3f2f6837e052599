// SPDX-License-Identifier: Apache-2.0
/** Pulls images with credentials, and removes unused ones. */
@NullMarked
package net.statemesh.node.image;

import org.jspecify.annotations.NullMarked;
