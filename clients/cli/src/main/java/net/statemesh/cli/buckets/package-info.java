// SPDX-License-Identifier: Apache-2.0
/** The {@code buckets} commands, and the option {@code deploy --bucket}. */
@NullMarked
package net.statemesh.cli.buckets;

import org.jspecify.annotations.NullMarked;
