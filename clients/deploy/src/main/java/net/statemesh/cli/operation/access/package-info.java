// SPDX-License-Identifier: Apache-2.0
/** Plans the changes of a project's members, its primary owner and its payer. Start with {@code MemberChanges}. */
@NullMarked
package net.statemesh.cli.operation.access;

import org.jspecify.annotations.NullMarked;
