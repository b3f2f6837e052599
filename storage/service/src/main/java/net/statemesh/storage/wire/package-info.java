// SPDX-License-Identifier: Apache-2.0
/** The transport between storage services and the controller: frames over mutual TLS 1.3. */
@NullMarked
package net.statemesh.storage.wire;

import org.jspecify.annotations.NullMarked;
