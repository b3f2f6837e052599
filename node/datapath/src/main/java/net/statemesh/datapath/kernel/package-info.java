// SPDX-License-Identifier: Apache-2.0
/** Loads and attaches the eBPF programs in src/main/bpf, and maintains their maps. */
@NullMarked
package net.statemesh.datapath.kernel;

import org.jspecify.annotations.NullMarked;
