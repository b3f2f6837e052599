// SPDX-License-Identifier: Apache-2.0
/** Makes browsers and programs of this machine trust the names of a zone, and takes that back. */
@NullMarked
package net.statemesh.launcher.trust;

import org.jspecify.annotations.NullMarked;
