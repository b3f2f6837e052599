// SPDX-License-Identifier: Apache-2.0
/** The objects of a zone as a Helm chart. */
@NullMarked
package net.statemesh.launcher.chart;

import org.jspecify.annotations.NullMarked;
