// SPDX-License-Identifier: Apache-2.0
/**
 * The part of the Container Storage Interface (CSI) that the node agent and the storage service use to mount volumes.
 *
 * <p>Start with {@code src/main/protobuf/csi/csi.proto}, from which the package {@code net.statemesh.csi.v1} is generated.
 */
@NullMarked
package net.statemesh.csi;

import org.jspecify.annotations.NullMarked;
