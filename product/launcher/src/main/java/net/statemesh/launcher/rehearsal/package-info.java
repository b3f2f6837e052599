// SPDX-License-Identifier: Apache-2.0
/**
 * What packaging runs once, so that every later start of a process finds its classes loaded and linked (JEP 514).
 *
 * <p>The CLI and the agents map their cache at a fixed address, so that its pages stay shared. The router and the
 * master keep address randomization, because untrusted clients reach them.
 */
@NullMarked
package net.statemesh.launcher.rehearsal;

import org.jspecify.annotations.NullMarked;
