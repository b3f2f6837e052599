// SPDX-License-Identifier: Apache-2.0
import { test } from "uvu";
import { is } from "uvu/assert";
import { defaultLimit, limitWarning, runwayOf } from "../../../main/web/core/funds";

test("the first limit follows the cost within what the deposit allows", () => {
  is(defaultLimit(16_800n, 0n), 100n);
  is(defaultLimit(16_800n, 200n), 400n);
  is(defaultLimit(16_800n, 351n), 700n);
});

test("the warning about the limit begins above four fifths", () => {
  is(limitWarning(80n, 100n), undefined);
  is(limitWarning(81n, 100n)?.includes("$0.0001"), true);
  is(limitWarning(81n, null), undefined);
});

test("a balance is shared with the wallet's other projects", () => {
  const account = { state: "Funded", availableMicros: 48_000n, heldMicros: 0n, creditMicros: 0n, requiredMicros: 1n, hourlyMicros: 100n };
  is(runwayOf({ ...account, walletHourlyMicros: 100n }), "Lasts 20 days");
  is(runwayOf({ ...account, walletHourlyMicros: 400n }), "Lasts 5 days");
  is(runwayOf({ ...account, hourlyMicros: 0n, walletHourlyMicros: 0n }), undefined);
});
