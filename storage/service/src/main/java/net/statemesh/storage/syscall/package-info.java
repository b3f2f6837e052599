// SPDX-License-Identifier: Apache-2.0
/** The Linux system calls that the block device frontends make directly. */
@NullMarked
package net.statemesh.storage.syscall;

import org.jspecify.annotations.NullMarked;
