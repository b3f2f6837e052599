// SPDX-License-Identifier: Apache-2.0

import { equal } from "node:assert/strict";
import { test } from "node:test";
import { defaultLimit, limitWarning, runwayOf } from "../../../main/web/core/funds";

test("the first limit follows the cost within what the deposit allows", () => {
  equal(defaultLimit(16_800n, 0n), 100n);
  equal(defaultLimit(16_800n, 200n), 400n);
  equal(defaultLimit(16_800n, 351n), 700n);
});

test("the warning about the limit begins above four fifths", () => {
  equal(limitWarning(80n, 100n), undefined);
  equal(limitWarning(81n, 100n)?.includes("$0.0001"), true);
  equal(limitWarning(81n, null), undefined);
});

test("a balance is shared with the wallet's other projects", () => {
  const account = { state: "Funded", availableMicros: 48_000n, heldMicros: 0n, creditMicros: 0n, requiredMicros: 1n, hourlyMicros: 100n };
  equal(runwayOf({ ...account, walletHourlyMicros: 100n }), "Lasts 20 days");
  equal(runwayOf({ ...account, walletHourlyMicros: 400n }), "Lasts 5 days");
  equal(runwayOf({ ...account, hourlyMicros: 0n, walletHourlyMicros: 0n }), undefined);
});
