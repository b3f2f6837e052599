// SPDX-License-Identifier: Apache-2.0

import { deepEqual, equal, ok } from "node:assert/strict";
import { test } from "node:test";
import { LineSplitter } from "../../../main/web/core/lines";
import { filterLogs, LogCursor, type LogLine, mergeLogs, parseLogLine, visibleRows } from "../../../main/web/core/logs";
import { seeded } from "./seeded";

const at = (millis: number, text = ""): LogLine => ({ time: new Date(millis).toISOString().replace("Z", "000000Z"), source: "a", text });

test("lines do not depend on where the chunks end", () => {
  const text = "one\n\na line that is too long\nlast";
  for (let size = 1; size <= text.length; size++) {
    const splitter = new LineSplitter(6);
    const chunks = text.match(new RegExp(`[^]{1,${size}}`, "g")) ?? [];
    deepEqual([...chunks.flatMap((chunk) => splitter.push(chunk)), ...splitter.end()], ["one", "", "a line", "last"]);
  }
});

test("timestamps are normalized, and escapes are removed", () => {
  deepEqual(parseLogLine("2026-01-01T00:30:00.5+01:00 \x1b[31m<b>red</b>\x1b[0m\t\u202eend\r", "a"), {
    time: "2025-12-31T23:30:00.500000000Z",
    source: "a",
    text: "<b>red</b>\tend",
  });
  equal(parseLogLine("no timestamp", "a"), undefined);
});

test("a log that is interrupted anywhere arrives exactly once", () => {
  for (let seed = 0; seed < 200; seed++) {
    const random = seeded(seed);
    let millis = 0;
    const log = Array.from({ length: 60 }, (_, index) => {
      millis += 400 * random(2);
      return at(millis, `${index}`);
    });
    const cursor = new LogCursor();
    const received: LogLine[] = [];
    for (const limit of [random(60), random(20), random(60), 60]) {
      const since = Date.parse(cursor.resume() ?? "1970-01-01T00:00:00Z");
      const response = log.filter((line) => Date.parse(line.time) >= since).slice(0, limit);
      received.push(...response.filter((line) => cursor.isNew(line)));
    }
    deepEqual(received, log, `seed ${seed}`);
  }
});

test("merged logs are in time order, and keep the newest lines", () => {
  const texts = (lines: LogLine[]) => lines.map(({ text }) => text).join();
  const [known, added] = [
    [at(1, "a"), at(3, "ccc")],
    [at(2, "b"), at(3, "d")],
  ];
  equal(texts(mergeLogs(known, added)), "a,b,ccc,d");
  equal(texts(mergeLogs(known, added, 3)), "b,ccc,d");
  equal(texts(mergeLogs(known, added, 10, 4)), "ccc,d");
});

test("the filter is plain text in any case", () => {
  deepEqual(filterLogs([at(1, "GET /a.b (200)"), at(2, "get /axb")], "get /A.b ("), [at(1, "GET /a.b (200)")]);
});

test("few rows are rendered, and they cover the view", () => {
  for (const top of [0, 1_000_010, 1_999_400, 2_000_000]) {
    const [first, end] = visibleRows(100_000, 20, top, 600);
    ok(first * 20 <= Math.min(top, 1_999_400) && end * 20 >= Math.min(top + 600, 2_000_000) && end - first <= 70, `${top}`);
  }
  deepEqual(visibleRows(3, 20, 60, 600), [0, 3]);
});
