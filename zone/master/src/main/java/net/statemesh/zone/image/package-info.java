// SPDX-License-Identifier: Apache-2.0
/** How controllers get the images of the services that the zone runs for projects. */
@NullMarked
package net.statemesh.zone.image;

import org.jspecify.annotations.NullMarked;
