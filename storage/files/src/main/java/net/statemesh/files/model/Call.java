// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

/**
 * A request with the number that its response repeats. Within a session, a change with a known number is a repetition.
 */
public record Call(long id, Request request) {}
