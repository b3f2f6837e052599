// SPDX-License-Identifier: Apache-2.0
/** The controllers' decisions as pure code, without clocks, I/O, threads or randomness. */
@NullMarked
package net.statemesh.zone.plan;

import org.jspecify.annotations.NullMarked;
