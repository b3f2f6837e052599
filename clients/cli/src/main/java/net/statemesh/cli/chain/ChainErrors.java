// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClientErrors;

/** The error codes of the chain commands. */
public final class ChainErrors {
    /** No chain node is configured, or it does not respond. */
    public static final ErrorCode NO_CHAIN = ChainClientErrors.NO_CHAIN;

    public static final ErrorCode REFUSED = ChainClientErrors.REFUSED;
    /** An address, amount, hash or block number is malformed. */
    public static final ErrorCode BAD_VALUE = ChainClientErrors.BAD_VALUE;
    /** There is no such block, transaction or admitted node. */
    public static final ErrorCode NOT_FOUND = new ErrorCode("SM-CHAIN-008", ErrorKind.USER);
    /** A transaction was not included in a block before the timeout. */
    public static final ErrorCode NOT_IN_TIME = ChainClientErrors.NOT_IN_TIME;
    /** There is no usable signing key. */
    public static final ErrorCode NO_KEY = new ErrorCode("SM-CHAIN-010", ErrorKind.USER);
    /** The password of a keystore is missing, too short, or was not repeated correctly. */
    public static final ErrorCode BAD_PASSWORD = new ErrorCode("SM-CHAIN-081", ErrorKind.USER);

    /** The node has no tower. */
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

    /** Returns the error for a zone that runs no validators. */
    public static StateMeshException zoneWithout(Path folder) {
        return new StateMeshException(
                NO_CHAIN,
                "The zone in '" + folder + "' has no chain of its own.",
                "statemesh up --validators 1",
                "to use another chain, set --rpc URL");
    }
}
