// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClientErrors;

/** What can go wrong between a person and the chain. */
public final class ChainErrors {
    /** No node of a chain is known, or the one that is does not answer. */
    public static final ErrorCode NO_CHAIN = ChainClientErrors.NO_CHAIN;
    /** The chain has refused a request. */
    public static final ErrorCode REFUSED = ChainClientErrors.REFUSED;
    /** An address, an amount, a hash or a number of a block is malformed. */
    public static final ErrorCode BAD_VALUE = ChainClientErrors.BAD_VALUE;
    /** There is no such block, transaction or admitted node. */
    public static final ErrorCode NOT_FOUND = new ErrorCode("SM-CHAIN-008", ErrorKind.USER);
    /** A transaction is in no block after the time given. */
    public static final ErrorCode NOT_IN_TIME = ChainClientErrors.NOT_IN_TIME;
    /** No key to sign with. */
    public static final ErrorCode NO_KEY = new ErrorCode("SM-CHAIN-010", ErrorKind.USER);
    /** The password of a keystore is missing, too short, or was not repeated correctly. */
    public static final ErrorCode BAD_PASSWORD = new ErrorCode("SM-CHAIN-081", ErrorKind.USER);

    /** No tower stands for that node. */
    public static final ErrorCode NO_TOWER = new ErrorCode("SM-TOWER-002", ErrorKind.USER);

    private ChainErrors() {}

    static StateMeshException badValue(String field, String value, String accepted) {
        return new StateMeshException(
                BAD_VALUE, field + " '" + value + "' is not accepted.", List.of("accepted: " + accepted), List.of());
    }

    static StateMeshException noElections(String zone) {
        return new StateMeshException(
                NO_TOWER,
                "The zone " + zone + " has no elections, so its nodes have no towers.",
                List.of("a zone without elections uses all its nodes"),
                List.of(
                        "the zone's administrator can turn elections on with 'up --elections' or 'zone install --chain URL'"));
    }

    /** The zone in this folder runs no validators. */
    public static StateMeshException zoneWithout(Path folder) {
        return new StateMeshException(
                NO_CHAIN,
                "The zone in '" + folder + "' has no chain of its own.",
                List.of(),
                List.of("statemesh up --validators 1", "to use another chain, set --rpc URL"));
    }
}
