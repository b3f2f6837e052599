// SPDX-License-Identifier: Apache-2.0
/** How storage services and their controller speak: frames over mutually authenticated TLS 1.3. */
@NullMarked
package net.statemesh.storage.wire;

import org.jspecify.annotations.NullMarked;
