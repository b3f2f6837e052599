// SPDX-License-Identifier: Apache-2.0
// Some releases of Preact fail these tests: 10.28.0 fails both, and 10.27.2 fails the second.

import { equal } from "node:assert/strict";
import { test } from "node:test";
import { createDocument } from "domino";
import { type ComponentChildren, h, render } from "preact";
import { seeded } from "./seeded";

const document = createDocument();

function show(parent: HTMLElement, children: ComponentChildren): void {
  Object.assign(globalThis, { document });
  try {
    render(h("div", null, children), parent);
  } finally {
    Reflect.deleteProperty(globalThis, "document");
  }
}

test("a keyed list shows all of its rows after its window has moved", () => {
  const below = seeded(1);
  const parent = document.createElement("div");
  for (let round = 0; round < 200; round++) {
    const first = below(40);
    const rows = Array.from({ length: below(60) }, (_, index) => `${first + index} `);
    show(
      parent,
      rows.map((row) => h("p", { key: row }, row)),
    );
    equal(parent.textContent, rows.join(""));
  }
});

test("JSON that looks like an element is not rendered as one", () => {
  const parent = document.createElement("div");
  show(parent, JSON.parse('{"constructor": null, "type": "a", "props": {"children": "forged"}, "__b": 0, "__v": 1}'));
  equal(parent.innerHTML, "<div></div>");
});
