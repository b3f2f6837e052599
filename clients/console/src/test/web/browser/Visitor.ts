// SPDX-License-Identifier: Apache-2.0
import { deepStrictEqual } from "node:assert";
import { test } from "node:test";
import axe from "axe-core";
import { type Browser, type BrowserContext, chromium, type Locator, type Page } from "playwright-core";
import type { TestWallet } from "./wallet";
import { CONSOLE, statemesh } from "./zone";

export const MINUTES = 60_000;
const DESKTOP = { width: 1280, height: 800 };
const PHONE = { width: 360, height: 740 };
const FLAGS = ["gpu", "quic", "background-networking", "component-update", "sync"].map((feature) => `--disable-${feature}`);

/** Script errors, violations of the content security policy, foreign requests and findings of axe. Any of them fails the scenario. */
const findings: string[] = [];
const visitors: Visitor[] = [];
let browser: Browser;

type Step = (name: string, work: () => Promise<unknown>) => Promise<unknown>;

/** Runs steps in one browser. A failed step leaves a screenshot of every open page. */
export function scenario(name: string, steps: (step: Step) => Promise<void>): void {
  test(name, async (context) => {
    browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: [...FLAGS, "--no-first-run"] });
    try {
      await steps((title, work) =>
        context.test(title, { skip: !title.match(process.env.STEPS ?? "") }, async () => {
          await work().catch(async (thrown) => {
            const pages = visitors.map(({ page }) => page).filter((page) => !page.isClosed());
            for (const [index, page] of pages.entries()) await screenshot(page, `failed-${title.replace(/\W+/g, "-")}-${index}`);
            throw thrown;
          });
        }),
      );
      deepStrictEqual([...new Set(findings)], []);
    } finally {
      await browser.close();
    }
  });
}

/** A page may request only the console and the zone's object servers. */
const isOwn = (url: string) => url.replace(/^https:\/\/s3-[0-9a-f]{24}\./, "https://console.").startsWith(`${CONSOLE}/`);

const screenshot = (page: Page, name: string) => page.screenshot({ path: `target/screenshots/${name}.png`, fullPage: true });

/** These responses have no content security policy, so only the zone's own pages test it. */
async function serveLocalPages(context: BrowserContext): Promise<void> {
  await context.grantPermissions(["local-network-access"], { origin: CONSOLE });
  await context.route(new RegExp(`^${CONSOLE}/(assets/.*)?$`), (route) =>
    route.fulfill({
      path: `target/local-pages/net/statemesh/console/web/${new URL(route.request().url()).pathname.slice(1) || "index.html"}`,
    }),
  );
}

/** One person's browser profile. Elements are found by role and label, as a screen reader finds them. */
export class Visitor {
  private constructor(readonly page: Page) {}

  static async open(wallet?: TestWallet): Promise<Visitor> {
    const context = await browser.newContext({ ignoreHTTPSErrors: true, viewport: DESKTOP, reducedMotion: "reduce" });
    context.setDefaultTimeout(MINUTES);
    await wallet?.install(context);
    if (process.env.LOCAL_PAGES) await serveLocalPages(context);
    const page = await context.newPage();
    page.on("pageerror", (error) => findings.push(`${page.url()} threw ${error.stack}`));
    page.on("console", (message) => /Content.Security.Policy|Trusted/i.test(message.text()) && findings.push(message.text()));
    page.on("request", (request) => isOwn(request.url()) || findings.push(`requested ${request.url()}`));
    visitors.push(new Visitor(page));
    return visitors.at(-1) as Visitor;
  }

  static async withWallet(wallet: TestWallet, path = "/projects"): Promise<Visitor> {
    const visitor = await Visitor.open(wallet);
    await visitor.go(path);
    await visitor.press("Continue with Test Wallet");
    await visitor.link("Projects").waitFor();
    return visitor;
  }

  static async administrator(): Promise<Visitor> {
    return Visitor.withLink(JSON.parse(await statemesh("console", "-o", "json")).url);
  }

  /** Signs in with a link of `statemesh console`. */
  static async withLink(url: string): Promise<Visitor> {
    const visitor = await Visitor.open();
    await visitor.page.goto(url);
    await visitor.link("Projects").waitFor();
    return visitor;
  }

  go = (path: string) => this.page.goto(`${CONSOLE}/#${path}`);
  link = (name: string) => this.page.getByRole("link", { name, exact: true }).first();
  button = (name: string | RegExp, within: Page | Locator = this.page) => within.getByRole("button", { name, exact: true });
  press = (name: string | RegExp, within?: Locator) => this.button(name, within).first().click();
  row = (text: string | RegExp) => this.page.getByRole("row").filter({ hasText: text }).first();
  sees = (text: string | RegExp, timeout?: number) => this.page.getByText(text).filter({ visible: true }).first().waitFor({ timeout });

  /** The value of a headline figure or of a fact. */
  figure = (label: string) => this.page.locator(`dl > div:has(> dt:text-is("${label}")) > dd`).first();

  async fill(fields: Record<string, string>): Promise<void> {
    for (const [label, value] of Object.entries(fields)) await this.page.getByLabel(label, { exact: true }).fill(value);
  }

  /** Opens a dialog, fills it in, submits it with its last button, and waits until it has closed. */
  async submit(opener: string, fields: Record<string, string> = {}, within?: Locator): Promise<void> {
    await this.press(opener, within);
    await this.fill(fields);
    await this.confirm();
  }

  /** Submits the open dialog, and fails with its error message unless it closes. */
  async confirm(): Promise<void> {
    await this.page.locator("dialog [type=submit]").click();
    await this.page.locator("dialog:not(:has([role=alert]))").waitFor({ state: "detached", timeout: 3 * MINUTES });
    deepStrictEqual(await this.page.locator("dialog [role=alert]").allInnerTexts(), []);
  }

  /** Calls the console's API as the page's own script would, and returns the status. */
  status = (method: string, path: string, body?: object) =>
    this.page.evaluate(async ([url, init]) => (await fetch(url, init)).status, [
      `/api${path}`,
      { method, body: JSON.stringify(body), headers: { "Content-Type": `application/${method === "PATCH" ? "merge-patch+" : ""}json` } },
    ] as const);

  /** Checks the page with axe in both themes and at a phone's width, and saves a screenshot of each. */
  async inspect(name: string): Promise<void> {
    const { page } = this;
    await page.locator(".loading").first().waitFor({ state: "detached" });
    if (!(await page.evaluate("'axe' in window"))) await page.evaluate(axe.source);
    for (const [suffix, viewport, colorScheme] of [
      ["-phone", PHONE, "dark"],
      ["-dark", DESKTOP, "dark"],
      ["", DESKTOP, "light"],
    ] as const) {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme });
      await page.evaluate("scrollTo(0, 0)");
      await screenshot(page, name + suffix);
      const violations = await page.evaluate<axe.Result[]>(
        "axe.run({ resultTypes: ['violations'], preload: false }).then((all) => all.violations)",
      );
      findings.push(...violations.map(({ id, nodes }) => `${name}${suffix}: ${id} at ${nodes[0]?.html}: ${nodes[0]?.failureSummary}`));
      if (await page.evaluate("document.documentElement.scrollWidth > innerWidth")) findings.push(`${name}${suffix} scrolls sideways`);
    }
  }
}
