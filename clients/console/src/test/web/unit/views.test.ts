// SPDX-License-Identifier: Apache-2.0

import { deepEqual } from "node:assert/strict";
import { test } from "node:test";
import { changesBetween, unescaped } from "../../../main/web/core/changes";
import { axisTop, type Point, shapes } from "../../../main/web/core/chart";

test("a release lists what has changed, by name and not by position", () => {
  const spec = (image: string, ...names: string[]) => ({
    containers: [{ name: "web", image, env: names.map((name) => ({ name, value: "1" })) }],
  });
  deepEqual(changesBetween(spec("a", "OLD", "KEPT"), spec("b", "KEPT"), "web"), ['Image: "b"', "Variable OLD: removed"]);
  deepEqual(changesBetween(spec("a"), spec("b"), "shop"), ['Image of container web: "b"']);
});

test("a release shows dollar signs as they were typed", () => {
  const spec = { containers: [{ name: "web", env: [{ name: "A", value: "a$$$$b" }] }], files: [{ content: "$$" }] };
  deepEqual(changesBetween({}, spec, "web"), ['Variable A: "a$$b"', 'File 1, content: "$$"']);
  deepEqual(unescaped("a$$$$b$$(PORT)"), "a$$b$(PORT)");
});

test("the axis ends at a round number that fits", () => {
  deepEqual(
    [0, 0.03, 1, 5.1, 180].map((value) => axisTop([[0, value]])),
    [1, 0.05, 1, 10, 200],
  );
});

test("missing samples are a gap, and not a line", () => {
  const points: Point[] = [
    [0, 0],
    [10, 2],
    [100, 1],
  ];
  deepEqual(
    shapes(points, { from: 0, to: 100, maxGap: 15 }, 2).map(({ line }) => line),
    ["M0,100L10,0h0", "M100,50h0"],
  );
});
