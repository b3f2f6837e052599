// SPDX-License-Identifier: Apache-2.0

import { deepEqual } from "node:assert/strict";
import { test } from "node:test";
import { deploys, guardDeploys, startDeploy } from "../../../main/web/api/deploys";
import { followLog } from "../../../main/web/api/logs";

/** Runs `work` with a server that responds to each URL with some lines, and with the window's listeners in a map. */
async function withBrowser(respond: (url: string) => string[], work: (listeners: Map<string, (event: object) => void>) => Promise<void>) {
  const listeners = new Map<string, (event: object) => void>();
  const fakes = {
    fetch: async (url: string) => {
      const chunks = respond(url).map((line) => `${line}\n`);
      const read = async () => ({ done: chunks.length === 0, value: chunks.shift() });
      return { ok: true, status: 200, body: { pipeThrough: () => ({ getReader: () => ({ read }) }) } };
    },
    TextDecoderStream: Object,
    addEventListener: (type: string, listener: (event: object) => void) => listeners.set(type, listener),
    removeEventListener: (type: string) => listeners.delete(type),
  };
  const real = Object.fromEntries(Object.keys(fakes).map((name) => [name, Reflect.get(globalThis, name)]));
  Object.assign(globalThis, fakes);
  await work(listeners).finally(() => Object.assign(globalThis, real));
}

test("the log of a restarted container begins with its previous run, and repeats no line", async () => {
  const [crash, start] = ["2026-01-01T00:00:01Z crashed", "2026-01-01T00:00:02Z started"];
  await withBrowser(
    (url) => (url.includes("previous=true") ? ["2026-01-01T00:00:00Z first", crash] : [crash, start]),
    async () => {
      const texts: string[] = [];
      let stop = () => {};
      await new Promise<void>((resolve, reject) => {
        stop = followLog("p", { pod: "a", container: "a", label: "a" }, 10, {
          hasRestarted: () => true,
          received: (lines) => texts.push(...lines.map(({ text }) => text)) && texts.includes("started") && resolve(),
          failed: (problem) => problem && reject(problem),
        });
      }).finally(() => stop());
      deepEqual(texts, ["first", "crashed", "started"]);
    },
  );
});

test("a deploy needs no page, guards its tab while it runs, and is forgotten for the next user", async () => {
  const steps = [
    { type: "progress", text: "  ! careful" },
    { type: "result", result: { applications: [{ name: "db" }] } },
  ];
  await withBrowser(
    () => steps.map((step) => JSON.stringify(step)),
    async (listeners) => {
      const asks = () => {
        let asked = false;
        listeners.get("beforeunload")?.({ preventDefault: () => (asked = true) });
        return asked;
      };
      const signOut = guardDeploys();
      const deploy = startDeploy("p", { name: "blog" });
      deepEqual(asks(), true);
      await deploy;
      deepEqual([asks(), ...deploys.value.map(({ names, warnings }) => [names, warnings])], [false, [["db"], ["careful"]]]);
      signOut();
      deepEqual([deploys.value, listeners.size], [[], 0]);
    },
  );
});
