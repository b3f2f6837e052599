// SPDX-License-Identifier: Apache-2.0
/** {@code statemesh bill}: statements, their verification, and how a project pays. */
@NullMarked
package net.statemesh.cli.bill;

import org.jspecify.annotations.NullMarked;
