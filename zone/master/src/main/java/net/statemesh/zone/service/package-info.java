// SPDX-License-Identifier: Apache-2.0
/** Maintains the Service through which an application is reached inside the zone. */
@NullMarked
package net.statemesh.zone.service;

import org.jspecify.annotations.NullMarked;
