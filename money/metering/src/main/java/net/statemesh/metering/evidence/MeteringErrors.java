// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.evidence;

import java.util.List;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;

/** The error codes of metering. */
public final class MeteringErrors {
    public static final ErrorCode INVALID_EVIDENCE = new ErrorCode("SM-METER-001", ErrorKind.PLATFORM);

    private MeteringErrors() {}

    static StateMeshException invalid(Evidence evidence, String problem) {
        return new StateMeshException(
                INVALID_EVIDENCE,
                "usage record " + evidence.sequence() + " of " + evidence.source() + " is not valid.",
                List.of(problem),
                List.of("report this to the zone's administrator"));
    }
}
