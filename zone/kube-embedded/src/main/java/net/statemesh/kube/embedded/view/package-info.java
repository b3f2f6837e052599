// SPDX-License-Identifier: Apache-2.0
/** Presentation of objects in other versions, as a Table, or as metadata only. */
@NullMarked
package net.statemesh.kube.embedded.view;

import org.jspecify.annotations.NullMarked;
