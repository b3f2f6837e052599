// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

/** The result of checking an event's fields and parents. */
sealed interface Examined permits NewEvent, Rejected {}
