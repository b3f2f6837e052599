// SPDX-License-Identifier: Apache-2.0
/** The volume catalog: each volume's primary, in-sync replicas and placement. */
@NullMarked
package net.statemesh.block.catalog;

import org.jspecify.annotations.NullMarked;
