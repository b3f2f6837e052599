// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.store;

/**
 * The tables of the store. Numbers in keys are big-endian, so that they sort numerically. Names and layouts are a
 * stored format; see docs/formats.md.
 */
public enum Table {
    /** Name to metadata, such as the latest block's number. */
    META,
    /** Address to account record. */
    ACCOUNTS,
    /** Address and slot to value, without leading zeros. */
    STORAGE,
    /** Code hash to code. */
    CODE,
    /** Path to trie node. */
    ACCOUNT_TRIE,
    /** Address and path to trie node. */
    STORAGE_TRIE,
    /** Account or slot key, and block, to the value before that block. */
    HISTORY,
    /** Block to the keys that it changed. */
    CHANGES,
    /** Block to header. */
    HEADERS,
    /** Block to transactions with their senders. */
    BODIES,
    /** Block to receipts. */
    RECEIPTS,
    /** Block to system calls, if it has any. */
    SYSTEM_CALLS,
    /** Block to withdrawals, which only imported chains have. */
    WITHDRAWALS,
    /** Block hash to number. */
    HASHES,
    /** Transaction hash to block and index. */
    TRANSACTIONS,
    /** Address and block, present if the address emitted a log in that block. */
    LOGGERS,
    /** Event ID to consensus event. */
    EVENTS
}
