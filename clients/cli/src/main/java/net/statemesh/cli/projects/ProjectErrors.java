// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.cli.application.Projects;

/** The error codes of the project commands. */
public final class ProjectErrors {
    /** The project cannot become ready, for example because its namespace belongs to something else. */
    public static final ErrorCode FAILED = new ErrorCode("SM-PROJECT-001", ErrorKind.USER);
    /** The master did not complete the change before the timeout. */
    public static final ErrorCode TIMEOUT = new ErrorCode("SM-PROJECT-002", ErrorKind.TIMEOUT);
    /** There is no such project. */
    public static final ErrorCode UNKNOWN = Projects.UNKNOWN;

    private ProjectErrors() {}
}
