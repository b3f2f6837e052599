// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;

/** The error codes for fetching sources and planning their build. */
public final class SourceErrors {
    /** A project file, such as package.json, pom.xml, a Procfile or a version file, is malformed. */
    public static final ErrorCode MALFORMED = new ErrorCode("SM-SOURCE-001", ErrorKind.USER);
    /** The language was recognised, but no start command was found. */
    public static final ErrorCode NO_START = new ErrorCode("SM-SOURCE-002", ErrorKind.USER);
    /** Git is missing, or could not fetch the sources or add the remote. */
    public static final ErrorCode GIT = new ErrorCode("SM-SOURCE-003", ErrorKind.USER);

    /** A folder that would be published as a static site contains server code or credentials. */
    public static final ErrorCode SERVER_CODE = new ErrorCode("SM-SOURCE-004", ErrorKind.USER);

    private SourceErrors() {}

    static StateMeshException malformed(String file, String problem, String next) {
        return new StateMeshException(MALFORMED, "'" + file + "' " + problem + ".", next);
    }

    static StateMeshException noStart(String file, String lookedFor, String add) {
        return new StateMeshException(
                NO_START,
                "'" + file + "' was found, but no start command could be determined.",
                List.of("looked for " + lookedFor),
                List.of(add, "add a Procfile with the line `web: COMMAND`", "--start-command COMMAND"));
    }
}
