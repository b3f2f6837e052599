// SPDX-License-Identifier: Apache-2.0
// Prints the console's figures as `name value unit`. It asserts sizes and counts, but no times.
import { equal, ok } from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { loadavg } from "node:os";
import type { Page } from "playwright-core";
import { MINUTES, scenario, Visitor } from "./Visitor";
import { CONSOLE, exampleImage, kubectl } from "./zone";

const ROUNDS = 5;
const figure = (name: string, value: number, unit: string) => console.log(`console-${name} ${Math.round(value * 10) / 10} ${unit}`);
const median = (values: number[]) => values.sort((a, b) => a - b)[values.length >> 1] ?? Number.NaN;

/** Returns a function that reads the CPU time of a page's main thread, which depends little on other load. */
async function cpuClock(page: Page): Promise<() => Promise<number>> {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  return async () =>
    1000 * ((await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "ThreadTime")?.value ?? Number.NaN);
}

/** Loads a page in a new profile, and returns when its heading appeared and how many bytes it transferred. */
async function coldLoad(url: string): Promise<{ millis: number; bytes: number }> {
  const context = (await Visitor.open()).page.context();
  const page = await context.newPage();
  await page.addInitScript(`new MutationObserver(() => { if (document.querySelector("h1")) window.shownAt ??= performance.now(); })
    .observe(document, { childList: true, subtree: true })`);
  await page.goto(url);
  await page.locator("h1").first().waitFor();
  const millis = await page.evaluate<number>("shownAt");
  const bytes = await page.evaluate<number>("performance.getEntries().reduce((sum, entry) => sum + (entry.transferSize ?? 0), 0)");
  await context.close();
  return { millis, bytes };
}

/** Prints the median time from an event in the page to the end of the rendering that it causes, and the mean CPU time. */
async function reaction(page: Page, name: string, scripts: string[]): Promise<void> {
  const cpu = await cpuClock(page);
  const before = await cpu();
  const times: number[] = [];
  for (const script of scripts) {
    const painted = "await new Promise((done) => requestAnimationFrame(() => setTimeout(done)))";
    times.push(
      await page.evaluate<number>(
        `(async () => { const start = performance.now(); ${script}; ${painted}; return performance.now() - start; })()`,
      ),
    );
  }
  figure(name, median(times), "ms");
  figure(`${name}-cpu`, ((await cpu()) - before) / scripts.length, "ms");
}

const typing = (...texts: string[]) =>
  texts.map((text) => `const box = document.querySelector("[type=search]"); box.value = "${text}"; box.dispatchEvent(new Event("input"))`);

async function timed(page: Page, name: string, work: () => Promise<unknown>): Promise<void> {
  const cpu = await cpuClock(page);
  const [before, start] = [await cpu(), performance.now()];
  await work();
  figure(name, performance.now() - start, "ms");
  figure(`${name}-cpu`, (await cpu()) - before, "ms");
}

async function apply(specs: [name: string, spec: object][]): Promise<void> {
  const file = `${process.env.HOME}/applications.json`;
  const items = specs.map(([name, spec]) => ({ apiVersion: "statemesh.net/v1alpha1", kind: "Application", metadata: { name }, spec }));
  writeFileSync(file, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  await kubectl("create", "-n", "default", "--validate=false", "-f", file);
}

scenario("the console is small, and stays fluent with much data", async (step) => {
  const image = await exampleImage();

  await step("the first page, beside the example's static page", async () => {
    const example = await kubectl("get", "application", "hello", "-n", "default", "-o", "jsonpath={.status.urls[0]}");
    const own = [];
    const peer = [];
    for (let round = 0; round < ROUNDS; round++) {
      own.push(await coldLoad(CONSOLE));
      peer.push(await coldLoad(example));
    }
    const bytes = Math.max(...own.map((load) => load.bytes));
    figure("first-page", median(own.map((load) => load.millis)), "ms");
    figure("static-page", median(peer.map((load) => load.millis)), "ms");
    figure("first-page-size", bytes / 1000, "KB");
    ok(bytes > 0 && bytes <= 300_000);
  });

  const visitor = await Visitor.administrator();
  const { page } = visitor;

  await step("100,000 log lines", async () => {
    await apply([
      ["chatty", { containers: [{ name: "chatty", image, command: ["sh", "-c", "seq 100000 | sed 's/^/order /'; sleep 3600"] }] }],
    ]);
    await visitor.go("/projects/default/apps/chatty/logs");
    await visitor.sees("order 100000", 2 * MINUTES);
    await page.reload();
    await visitor.sees("order 100000");
    await timed(page, "logs-100000-load", async () => {
      await page.getByLabel("Lines of each replica").selectOption("100000");
      await page.locator("small").getByText("100,000 lines").waitFor();
    });
    const jumps = [0.1, 0.9, 0.3, 0.7, 0.5].map((share) => `document.querySelector(".logs").scrollTop = ${share * 2_000_000}`);
    await reaction(page, "logs-100000-scroll", jumps);
    await visitor.sees(/order 50001$/);
    ok((await page.locator(".logs .line").count()) < 150);
    await reaction(page, "logs-100000-filter", typing("o", "order", "order 7", "order 777", "order 77777"));
    equal(await page.locator(".logs .line").count(), 1);
  });

  await step("1,000 applications", async () => {
    const stopped = { stopped: true, containers: [{ name: "web", image }] };
    await apply(Array.from({ length: 1000 }, (_, index) => [`app-${index}`, stopped]));
    await visitor.go("/projects/default/apps");
    await visitor.fill({ "Filter applications": "app-999 Stopped" });
    await visitor.link("app-999").waitFor({ timeout: 4 * MINUTES });
    await visitor.link("Projects").click();
    await visitor.link("default").waitFor();
    await timed(page, "applications-1000-load", async () => {
      await visitor.link("Applications").click();
      await visitor.sees(/1 to 50 of 1,00\d/);
    });
    await reaction(page, "applications-1000-filter", typing("app-1", "app-2", "app-3", "app-", "app-777"));
    equal(await page.locator("tbody tr").count(), 1);
    figure("load-average", loadavg()[0] ?? 0, "");
  });
});
