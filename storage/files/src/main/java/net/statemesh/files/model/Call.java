// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

/** A request with the number that its response repeats. The number is unique within a session. */
public record Call(long id, Request request) {}
