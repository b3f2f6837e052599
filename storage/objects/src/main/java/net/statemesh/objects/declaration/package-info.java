// SPDX-License-Identifier: Apache-2.0
/** The documents that the server and its controller exchange. */
@NullMarked
package net.statemesh.objects.declaration;

import org.jspecify.annotations.NullMarked;
