// SPDX-License-Identifier: Apache-2.0
/** Protobuf encoding and decoding. */
@NullMarked
package net.statemesh.kube.embedded.protobuf;

import org.jspecify.annotations.NullMarked;
