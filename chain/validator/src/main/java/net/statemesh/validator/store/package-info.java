// SPDX-License-Identifier: Apache-2.0
/** The chain's store on RocksDB. */
@NullMarked
package net.statemesh.validator.store;

import org.jspecify.annotations.NullMarked;
