// SPDX-License-Identifier: Apache-2.0
/** Offers {@code /dev/kvm} to the pods of an upstream kubelet. */
@NullMarked
package net.statemesh.node.kvm;

import org.jspecify.annotations.NullMarked;
