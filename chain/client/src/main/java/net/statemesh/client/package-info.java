// SPDX-License-Identifier: Apache-2.0
/** What programs need to use the chain: keys in files, amounts, a node's JSON-RPC, the registry of Time Towers. */
@NullMarked
package net.statemesh.client;

import org.jspecify.annotations.NullMarked;
