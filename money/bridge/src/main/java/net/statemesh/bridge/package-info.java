// SPDX-License-Identifier: Apache-2.0
/**
 * The stablecoin bridge between the StateMesh chain (home) and another EVM chain (foreign). Start with
 * {@code Gateway.sol}, and then {@code attest.Attester} and {@code relay.Delivery}. All amounts are micro-dollars.
 */
@NullMarked
package net.statemesh.bridge;

import org.jspecify.annotations.NullMarked;
