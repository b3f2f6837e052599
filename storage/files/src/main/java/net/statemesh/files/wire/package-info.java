// SPDX-License-Identifier: Apache-2.0
/** The protocol between the metadata service and its clients: length-prefixed CBOR over mutual TLS 1.3. */
@NullMarked
package net.statemesh.files.wire;

import org.jspecify.annotations.NullMarked;
