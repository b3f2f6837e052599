// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

/**
 * A node that keeps the catalog.
 *
 * @param address of its storage service
 * @param raftAddress where the other voters reach it
 */
public record Voter(String node, String address, String raftAddress) {}
