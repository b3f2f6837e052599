// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.price;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The error codes of amounts and prices. */
public final class PriceErrors {
    public static final ErrorCode AMOUNT = new ErrorCode("SM-PRICE-001", ErrorKind.USER);
    public static final ErrorCode PRICE = new ErrorCode("SM-PRICE-002", ErrorKind.USER);
    public static final ErrorCode NOT_BILLED = new ErrorCode("SM-PRICE-003", ErrorKind.USER);

    private PriceErrors() {}
}
