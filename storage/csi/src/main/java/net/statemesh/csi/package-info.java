// SPDX-License-Identifier: Apache-2.0
/**
 * The part of the Container Storage Interface (CSI) that the node agent and the block and file drivers use. The messages
 * are generated into {@code net.statemesh.csi.v1}, and validate nothing. Start with
 * {@code src/main/protobuf/csi/csi.proto}.
 */
@NullMarked
package net.statemesh.csi;

import org.jspecify.annotations.NullMarked;
