// SPDX-License-Identifier: Apache-2.0
/**
 * Plans snapshots and restores, and the creation and resizing of the stores that a restore also creates. A restore
 * never overwrites data, and its result keeps the backup settings of its source.
 */
@NullMarked
package net.statemesh.cli.operation.restore;

import org.jspecify.annotations.NullMarked;
