// SPDX-License-Identifier: Apache-2.0
/**
 * Provides the operating system services that all components share.
 *
 * <p>Start with {@link net.statemesh.machine.AtomicFile}, which replaces files safely across a power cut, and
 * {@link net.statemesh.machine.SystemProgram}, which runs an executable with limits on its time and output.
 * {@link net.statemesh.machine.Parts} closes resources in reverse order, and {@link net.statemesh.machine.Tls}
 * creates TLS contexts. The other classes handle JSON, addresses, ports, DNS names, file ownership, the C library and
 * FUSE.
 */
@NullMarked
package net.statemesh.machine;

import org.jspecify.annotations.NullMarked;
