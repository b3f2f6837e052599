// SPDX-License-Identifier: Apache-2.0
/**
 * The runtime around the core: its files, threads and connections. Start with
 * {@link net.statemesh.validator.node.ValidatorNode}.
 */
@NullMarked
package net.statemesh.validator.node;

import org.jspecify.annotations.NullMarked;
