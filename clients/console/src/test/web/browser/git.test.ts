// SPDX-License-Identifier: Apache-2.0
import { equal, match } from "node:assert/strict";
import { newCustomer } from "./customers";
import { shopRepository } from "./repository";
import { MINUTES, scenario, Visitor } from "./Visitor";
import { kubectl } from "./zone";

const MARKUP = "<img src=x onerror=alert(1)><b id=injected>Rename</b> $(id)";
const SLOW = { timeout: 8 * MINUTES };

scenario("a new customer deploys a repository with a database, pushes, drops a table and restores it", async (anyStep) => {
  const repository = await shopRepository();
  const { customer, project, wallet } = await newCustomer("deli").catch((thrown) => repository.close().then(() => Promise.reject(thrown)));
  const { page } = customer;
  const webhook = { url: "", secret: "" };
  let address = "";
  let beforeTheDrop = "";
  let failed = false;

  /** Each step needs the previous ones, and would otherwise wait for minutes. */
  const step: typeof anyStep = (name, work) =>
    anyStep(name, async () => {
      equal(failed, false, "an earlier step has failed");
      failed = true;
      await work();
      failed = false;
    });
  const open = (path: string) => customer.go(`/projects/${project}/${path}`);
  const awaitState = (state: string) => page.locator(".page-head").getByText(state, { exact: true }).waitFor(SLOW);

  async function awaitBuild(commit: string, phase: string) {
    equal(
      await customer
        .row(commit)
        .getByText(/^(Succeeded|Failed)$/)
        .innerText(SLOW),
      phase,
    );
  }

  async function site(): Promise<string> {
    const tab = await page.context().newPage();
    await tab.goto(address);
    return (await tab.innerText("body").finally(() => tab.close())).trim();
  }

  async function sql(statement: string, output: RegExp): Promise<string> {
    await open("databases/db");
    await customer.link("Terminal").click();
    const screen = page.locator(".xterm-accessibility-tree");
    await screen.getByText(/=[>#]/).first().waitFor();
    await page.keyboard.type(`${statement}\n`);
    return output.exec((await screen.getByText(output).first().textContent()) ?? "")?.[0] ?? "";
  }

  try {
    await step("a new database gets a table", async () => {
      await customer.link("Databases").click();
      await customer.submit("New database", { Name: "db" });
      await awaitState("Ready");
      await customer.inspect("git-database");
      await sql("create table orders as select 'bread' as item;", /SELECT.1/);
      for (const tab of ["Logs", "Metrics"]) {
        await customer.link(tab).click();
        await customer.inspect(`git-database-${tab.toLowerCase()}`);
      }
    });

    await step("the first build of a private repository continues after its tab has closed", async () => {
      const commit = await repository.push("Shop", "List the orders");
      const other = await Visitor.withWallet(wallet, `/projects/${project}/deploy`);
      await other.page.getByLabel("Git repository").check();
      await other.page.getByText("Private repository").click();
      await other.fill({
        "Repository URL": repository.url,
        Branch: "live",
        Folder: "web",
        "Git user": "reader",
        "Access token": "read-token",
        Port: "8080",
      });
      await other.page.getByLabel("Database", { exact: true }).selectOption("db");
      await other.sees("shop will be created");
      await other.inspect("git-deploy");
      await open("apps");
      await other.press("Deploy");
      await customer.link("shop").click();
      await customer.row("A member").waitFor();
      await other.page.close();
      await customer.inspect("git-first-build");
      await awaitBuild("A member", "Succeeded");
      await customer.row(commit).waitFor();
      address = (await page.locator(".page-head a[target]").getAttribute("href")) ?? "";
      equal(await site(), "Shop: bread");
    });

    await step("a push goes live, and its message stays text", async () => {
      await customer.press("Set up webhook");
      await customer.press("Show secret");
      webhook.url = await customer.figure("Webhook URL").locator("code").innerText();
      webhook.secret = await customer.figure("Secret").locator("code").innerText();
      await customer.inspect("git-webhook");
      await customer.press("Done");
      await awaitBuild(await repository.push("Deli", MARKUP, webhook), "Succeeded");
      equal(await site(), "Deli: bread");
      await customer.row(MARKUP).waitFor();
      equal(await page.locator("#injected, main img").count(), 0);
      await customer.inspect("git-builds");
    });

    await step("a failed redeploy with a new token shows its cause, and leaves the release alone", async () => {
      await customer.press("Edit source");
      await page.getByText("Private repository").click();
      await customer.fill({ "Git user": "reader", "Access token": "read-token" });
      await page.getByLabel("Deploy on push").selectOption("None");
      await customer.inspect("git-source");
      await customer.confirm();
      await customer.figure("Deploy on push").getByText("Off").waitFor();
      const commit = await repository.push("broken", "Break the build");
      await customer.press("Redeploy");
      await awaitBuild(commit, "Failed");
      await customer.sees("Line 6 of the Dockerfile failed");
      await customer.inspect("git-build-failed");
      equal(await site(), "Deli: bread");
    });

    await step("the table is dropped after another order", async () => {
      await open("databases/db/backups");
      await customer.figure("Recoverable from").waitFor(SLOW);
      await sql("insert into orders values ('cheese');", /INSERT.0.1/);
      equal(await site(), "Deli: bread, cheese");
      beforeTheDrop = await sql("select to_json(now() at time zone 'UTC');", /\d{4}-[\d-]+T[\d:.]+/);
      await sql("insert into orders values ('too late'); drop table orders;", /DROP.TABLE/);
      await customer.inspect("git-drop");
      match(await site(), /relation "orders" does not exist/);
    });

    await step("the application gets a database with the orders from before the drop", async () => {
      await customer.link("Backups").click();
      await customer.press("Restore");
      await customer.fill({ "Name of the new database": "rescued", "Time (UTC)": `${beforeTheDrop}Z` });
      await customer.inspect("git-restore");
      await customer.confirm();
      await page.getByRole("heading", { name: "rescued", exact: true }).waitFor();
      await awaitState("Ready");
      await open("apps/shop/variables");
      await customer.press("Attach database");
      await page.getByLabel("Database", { exact: true }).selectOption("rescued");
      await customer.confirm();
      await customer.inspect("git-restored");
      equal(await site(), "Deli: bread, cheese");
    });
  } finally {
    await kubectl("delete", "project", project, "--wait=false").finally(repository.close);
  }
});
