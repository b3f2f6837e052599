// SPDX-License-Identifier: Apache-2.0
/** Lists, restores and purges deleted stores. Start with {@link net.statemesh.cli.deleted.DeletedStores}. */
@NullMarked
package net.statemesh.cli.deleted;

import org.jspecify.annotations.NullMarked;
