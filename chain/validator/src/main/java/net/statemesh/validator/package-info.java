// SPDX-License-Identifier: Apache-2.0
/**
 * The chain node. It combines consensus, block execution, the transaction pool, peer connections, RocksDB storage and the
 * JSON-RPC server in one process. Start with {@link net.statemesh.validator.ValidatorProcess}.
 */
@NullMarked
package net.statemesh.validator;

import org.jspecify.annotations.NullMarked;
