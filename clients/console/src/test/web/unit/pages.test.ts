// SPDX-License-Identifier: Apache-2.0

import { doesNotMatch, equal, match } from "node:assert/strict";
import { test } from "node:test";
import { createDocument } from "domino";
import { type ComponentChild, h, render } from "preact";
import { act } from "preact/test-utils";
import type { Application } from "../../../main/web/api/resources";
import type { Scope } from "../../../main/web/shell/scope";

const scope = { name: "shop", zone: {}, canEdit: true, isOwner: true } as Scope;

/** Shows a page, which is loaded late because its modules need a window. The server responds only to the URLs in `responses`. */
async function withPage(load: () => Promise<ComponentChild>, responses: Record<string, object>, work: (root: HTMLElement) => unknown) {
  const document = createDocument();
  const createElementNS = document.createElementNS.bind(document);
  const dialogMethods = { showModal: { value() {} }, close: { value() {} } };
  Object.assign(document, {
    createElementNS: (space: string, name: string) => Object.defineProperties(createElementNS(space, name), dialogMethods),
  });
  const fakes = {
    document,
    location: { hash: "" },
    addEventListener() {},
    setInterval() {},
    fetch: async (url: string) =>
      url in responses ? { ok: true, status: 200, text: async () => JSON.stringify(responses[url]) } : new Promise(() => {}),
  };
  const real = Object.fromEntries(Object.keys(fakes).map((name) => [name, Reflect.get(globalThis, name)]));
  const root = document.createElement("div");
  Object.assign(globalThis, fakes);
  try {
    const page = await load();
    await act(() => render(page, root));
    // The responses need only microtasks, and those run before an immediate.
    await act(() => new Promise((resolve) => setImmediate(resolve)));
    await work(root);
  } finally {
    await act(() => render(null, root));
    Object.assign(globalThis, real);
  }
}

function withOverview(spec: object, work: (text: string) => void) {
  const source = { image: "web:1", git: "https://git.example/shop", commit: "0123456789", exposedPorts: [3000] };
  const metadata = { name: "web", annotations: { "statemesh.net/sources": JSON.stringify([source]) } };
  const containers = [{ name: "web", image: "web:1", env: [{ name: "D", value: "a$$$$b$$(PORT)" }] }];
  const application = { metadata, spec: { containers, ...spec } } as unknown as Application;
  const load = async () => h((await import("../../../main/web/pages/apps/Overview")).Overview, { scope, application });
  return withPage(load, {}, (root) => work(root.textContent ?? ""));
}

test("the dialog that changes a member's role starts with the current one", async () => {
  const load = async () => h((await import("../../../main/web/pages/projects/Members")).Members, { scope });
  await withPage(load, { "/api/projects/shop/members": { items: [{ user: "bob", role: "developer" }] } }, async (root) => {
    const edit = Array.from(root.querySelectorAll("button")).find((button) => button.textContent === "Edit");
    await act(() => edit?.click());
    equal(root.querySelector("dialog select")?.getAttribute("value"), "developer");
  });
});

test("the reputation pages compare the offer with the proof, and say why a node is failing", async () => {
  const pages = () => import("../../../main/web/pages/network/Reputation");
  const offered = { cpuMillis: 8000, memoryBytes: 2 ** 33 };
  const proven = { cpuMillis: 2000, memoryBytes: 2 ** 33, diskBytes: 0, bitsPerSecond: 0 };
  const challenges = [{ epochSecond: 1, passed: false, asked: offered, proved: proven, message: "slow" }];
  const rates = { observed: true, availability: 0.99999, passRate: 0.5 };
  const node = { name: "n1", tier: "probation", failing: true, failure: "too little CPU", offered, proven, challenges, ...rates };
  const responses = { "/api/market/reputation": { nodes: [node], total: 1 }, "/api/market/reputation/n1": node };
  await withPage(
    async () => h((await pages()).Reputations, {}),
    responses,
    (root) => match(root.textContent ?? "", /n1ProbationFailing8 vCPU, 8 GiB2 vCPU, 8 GiB50%99\.99%/),
  );
  await withPage(
    async () => h((await pages()).Challenges, { name: "n1" }),
    responses,
    (root) => match(root.textContent ?? "", /too little CPU.*Failed8 vCPU, 8 GiB2 vCPU, 8 GiBslow/),
  );
});

test("a node's workloads show what each pod earns", async () => {
  const load = async () => h((await import("../../../main/web/pages/network/Workloads")).Workloads, { node: "node-1" });
  const pod = { project: "shop", name: "web", phase: "Running", images: ["web:1"], cpuMillis: 500, memoryMib: 64, hourlyMicros: 3600 };
  await withPage(load, { "/api/nodes/node-1": { pods: [pod], hourlyMicros: 3600 } }, (root) => {
    for (const part of ["shop/web", "64 MiB", "about $0.0036 per hour"]) match(root.textContent ?? "", RegExp(RegExp.escape(part)));
  });
});

test("the overview shows the source, and variables as the container gets them", () =>
  withOverview({}, (text) => {
    for (const part of ["https://git.example/shop", "0123456", "D=a$$b$(PORT)"]) match(text, RegExp(RegExp.escape(part)));
  }));

test("the overview offers an exposed port until one is published", async () => {
  await withOverview({}, (text) => match(text, /Publish port 3000/));
  await withOverview({ entrypoints: [{ port: 3000 }] }, (text) => doesNotMatch(text, /Publish port/));
});
