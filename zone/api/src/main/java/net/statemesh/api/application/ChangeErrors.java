// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The changes of an Application that the zone refuses. A deploy reports them before it writes anything. */
public final class ChangeErrors {
    public static final ErrorCode LOSES_GUARD = new ErrorCode("SM-ROLLOUT-021", ErrorKind.USER);
    public static final ErrorCode SPLITS_DATA = new ErrorCode("SM-ROLLOUT-022", ErrorKind.USER);
    public static final ErrorCode REPLACES_VOLUME = new ErrorCode("SM-ROLLOUT-023", ErrorKind.USER);

    private ChangeErrors() {}
}
