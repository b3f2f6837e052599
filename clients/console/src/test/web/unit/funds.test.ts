// SPDX-License-Identifier: Apache-2.0

import { equal } from "node:assert/strict";
import { test } from "node:test";
import { defaultLimit, limitWarning, proposedLimit, runwayOf, stateOf, warningOf } from "../../../main/web/core/funds";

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

test("a paused project names the limit that pauses it, and the value that it needs", () => {
  const paused = {
    state: "SpendLimitReached",
    availableMicros: 16_800_000n,
    heldMicros: 0n,
    creditMicros: 0n,
    requiredMicros: 40_000n,
    monthMicros: 5_000_000n,
    limitMicros: null,
    walletLimitMicros: 10_000n,
    neededWalletLimitMicros: 20_000n,
  };
  const cases = [
    [paused, "WalletLimitReached", "hourly limit is $0.01, and the wallet's projects need $0.02"],
    [{ ...paused, walletLimitMicros: 0n }, "NoWalletLimit", "its wallet has no hourly limit"],
    [{ ...paused, walletLimitMicros: 30_000n, overWalletLimit: true }, "WalletLimitReached", "traffic"],
    [{ ...paused, limitMicros: 5_000_000n }, "SpendLimitReached", "spend limit is $5.00, and it needs $5.04"],
    [{ ...paused, state: "PausePending" }, "PausePending", "need $0.02"],
    [{ ...paused, walletLimitMicros: 20_000n }, "FundsArrived", "resumes shortly"],
  ] as const;
  for (const [account, state, words] of cases) {
    equal(stateOf(account), state);
    equal(warningOf(account)?.includes(words), true, warningOf(account));
  }
  equal(proposedLimit(paused), 100_000n);
  equal(proposedLimit({ ...paused, availableMicros: 168n }), 40_000n);
});

test("a balance is shared with the wallet's other projects", () => {
  const account = { state: "Funded", availableMicros: 48_000n, heldMicros: 0n, creditMicros: 0n, requiredMicros: 1n, hourlyMicros: 100n };
  equal(runwayOf({ ...account, walletHourlyMicros: 100n }), "Lasts 20 days");
  equal(runwayOf({ ...account, walletHourlyMicros: 400n }), "Lasts 5 days");
  equal(runwayOf({ ...account, hourlyMicros: 0n, walletHourlyMicros: 0n }), undefined);
});
