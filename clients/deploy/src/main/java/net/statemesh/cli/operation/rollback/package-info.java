// SPDX-License-Identifier: Apache-2.0
/** Plans the return of an application to an earlier release. */
@NullMarked
package net.statemesh.cli.operation.rollback;

import org.jspecify.annotations.NullMarked;
