// SPDX-License-Identifier: Apache-2.0

import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { acrossNodes, month, usage } from "../../../main/web/core/bill";
import { dollars, lasts, mesh, parseDollars, parseWithAmounts, plainDollars, price } from "../../../main/web/core/money";
import { seeded } from "./seeded";

test("amounts keep every digit", () => {
  deepEqual([0n, 1n, 1_500_000n, -250_000n].map(dollars), ["$0.00", "$0.000001", "$1.50", "-$0.25"]);
  equal(dollars(2n ** 63n - 1n), "$9,223,372,036,854.775807");
  equal(price(30_000n), "$0.00003");
  equal(mesh(10n ** 18n + 1n), "1.000000000000000001 MESH");
});

test("every amount survives being formatted and parsed", () => {
  const random = seeded(1);
  for (let round = 0; round < 2000; round++) {
    const micros = BigInt(random(1e9)) * 10n ** BigInt(random(9)) + BigInt(random(10));
    equal(parseDollars(plainDollars(micros)), micros);
  }
});

test("ambiguous or inexact amounts are refused", () => {
  for (const text of ["", "1,50", "1,000", "-1", "1e3", "0.0000001", "1.", "0x10", "٣", "1234567890123"])
    equal(parseDollars(text), undefined, text);
  equal(parseDollars(" $1.5 "), 1_500_000n);
});

test("amounts in JSON are exact, or are not read at all", () => {
  deepEqual(parseWithAmounts('{"aMicros":5,"bWei":"1000000000000000001","cMicros":null,"height":5}'), {
    aMicros: 5n,
    bWei: 10n ** 18n + 1n,
    cMicros: null,
    height: 5,
  });
  let result: unknown;
  try {
    result = (parseWithAmounts('{"aMicros":9007199254740993}') as { aMicros: bigint }).aMicros;
  } catch (thrown) {
    result = thrown;
  }
  equal(result === 9007199254740993n || result instanceof RangeError, true);
});

test("a balance never seems to last longer than it does", () => {
  deepEqual(
    [99n, 199n, 4799n, 4800n, 1_752_000n].map((balance) => lasts(balance, 100n)),
    ["less than an hour", "1 hour", "47 hours", "2 days", "2 years"],
  );
  equal(lasts(5n, 0n), undefined);
});

test("a bill adds up nodes, but not prices or adjustments", () => {
  const line = { workload: "shop", meter: "cpu", priceNanos: 5n, adjustment: false, quantity: 1_800_000, chargeMicros: 7n };
  const lines = acrossNodes([line, line, { ...line, priceNanos: 4n }, { ...line, adjustment: true, chargeMicros: -3n }]);
  deepEqual(
    lines.map((each) => [usage(each), each.chargeMicros]),
    [
      ["1 vCPU-hours", 14n],
      ["0.5 vCPU-hours", 7n],
      ["0.5 vCPU-hours", -3n],
    ],
  );
});

test("months are those of UTC", () => {
  deepEqual(month(new Date("2027-01-31T23:59:59Z"), 2), {
    label: "November 2026",
    from: "2026-11-01T00:00:00.000Z",
    to: "2026-12-01T00:00:00.000Z",
  });
});
