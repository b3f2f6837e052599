// SPDX-License-Identifier: Apache-2.0
import { notStrictEqual, strictEqual } from "node:assert";
import { newCustomer } from "./customers";
import { MINUTES, scenario } from "./Visitor";
import { exampleImage, kubectl, statemesh } from "./zone";

const SLOW = { timeout: 4 * MINUTES };

scenario("a customer manages a database", async (step) => {
  const { customer, project } = await newCustomer("databases");
  const { page } = customer;
  const open = async (path: string) => {
    await page.keyboard.press("Escape");
    await customer.go(`/projects/${project}/${path}`);
  };
  const ready = () => page.locator(".page-head").getByText("Ready", { exact: true }).waitFor(SLOW);
  const variable = (name: string) => statemesh("exec", "shop", "--project", project, "--", "sh", "-c", `printf %s "$${name}"`);
  async function query(sql: string, result: string) {
    const screen = page.locator(".xterm-accessibility-tree");
    await customer.link("Terminal").click();
    await screen
      .getByText(/app=>|6379>/)
      .first()
      .waitFor();
    await page.keyboard.type(`${sql}\n`);
    await screen.getByText(result).waitFor();
  }

  await step("a database is priced, created and queried", async () => {
    await open("databases");
    await customer.press("New database");
    await customer.fill({ Name: "orders", Storage: "1Gi" });
    await customer.sees("Cost: at most");
    await customer.inspect("database-new");
    await customer.confirm();
    await ready();
    await query("create table sales as select 6 * 7 as total;", "SELECT 1");
    await customer.inspect("database-terminal");
  });

  await step("an application gets a database and a bucket, and follows a rotation", async () => {
    await statemesh("deploy", "shop", "--image", await exampleImage(), "--memory", "64Mi", "--project", project);
    await statemesh("buckets", "create", "photos", "--project", project);
    await open("apps/shop/variables");
    await customer.submit("Attach database");
    await customer.submit("Attach bucket");
    strictEqual(await variable("BUCKET_NAME"), "photos");
    const before = await variable("DATABASE_URL");
    await open("databases/orders");
    await customer.submit("Rotate password");
    await customer.sees("The old password is revoked.", SLOW.timeout);
    await customer.press("Reveal Private URL");
    const after = await customer.figure("Private URL").getByText("://").innerText();
    notStrictEqual(after, before);
    strictEqual(await variable("DATABASE_URL"), after);
  });

  await step("it grows, and becomes public", async () => {
    await open("databases/orders");
    await customer.submit("Resize", { Storage: "2Gi" });
    await customer.figure("Storage").getByText("2 GiB").waitFor(SLOW);
    await customer.submit("Make public");
    await customer.button("Reveal Public URL").waitFor(SLOW);
    await customer.inspect("database");
  });

  await step("a time before the backups is refused", async () => {
    await open("databases/orders/backups");
    await customer.figure("Recoverable from").waitFor(SLOW);
    await customer.press("Back up now");
    await page.getByRole("table", { name: "backups" }).getByRole("row").nth(2).waitFor(SLOW);
    await customer.inspect("database-backups");
    await customer.press("Restore");
    await customer.fill({ "Name of the new database": "early", Time: "2020-01-01 10:00" });
    await customer.sees("The backups do not cover");
    await customer.inspect("database-restore");
  });

  await step("it is deleted only once it is detached, and its backups still restore", async () => {
    await open("databases/orders");
    await customer.press("Delete");
    await customer.sees("The database 'orders' is in use by application/shop");
    await open("apps/shop/variables");
    await customer.submit("Detach", {}, customer.row("DATABASE_URL"));
    await open("databases/orders");
    await customer.submit("Delete", { "Type orders to confirm": "orders" });
    await customer.sees("Backups of deleted databases", SLOW.timeout);
    await customer.submit("Restore", { "Name of the new database": "again", Storage: "1Gi" });
    await ready();
    await query("select 'sold ' || total from sales;", "sold 42");
    await open("databases");
    const archive = await customer.row("db-orders-").locator("code").innerText();
    await customer.inspect("databases");
    await customer.submit("Delete", { [`Type ${archive} to confirm`]: archive });
    await customer.row(archive).waitFor({ state: "detached" });
  });

  await step("Redis has a terminal too", async () => {
    await open("databases");
    await customer.press("New database");
    await customer.fill({ Name: "cache", Storage: "1Gi", Memory: "256Mi" });
    await page.getByLabel("Engine", { exact: true }).selectOption("redis");
    await customer.confirm();
    await ready();
    await query("incrby sold 42", "(integer) 42");
  });

  await kubectl("delete", "project", project, "--wait=false");
});
