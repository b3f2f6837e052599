// SPDX-License-Identifier: Apache-2.0
/** Manages storage certificates and catalog voters in clusters whose nodes change. */
@NullMarked
package net.statemesh.volumes.cluster;

import org.jspecify.annotations.NullMarked;
