// SPDX-License-Identifier: Apache-2.0
/** Makes zones part of a region: {@code up --zones} and {@code zone create --region}. */
@NullMarked
package net.statemesh.launcher.region;

import org.jspecify.annotations.NullMarked;
