// SPDX-License-Identifier: Apache-2.0
/** The file system inside a mount's daemon. Start with {@link net.statemesh.files.client.SharedFileSystem}. */
@NullMarked
package net.statemesh.files.client;

import org.jspecify.annotations.NullMarked;
