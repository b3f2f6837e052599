// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import net.statemesh.evm.type.Bytes;

/** One attester's signature of a transfer. */
public record Attestation(Transfer transfer, Bytes signature) {}
