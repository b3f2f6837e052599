// SPDX-License-Identifier: Apache-2.0
import { equal, match } from "node:assert/strict";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { scenario, Visitor } from "./Visitor";
import { CONSOLE, consoleFolder, kubectl, statemesh } from "./zone";

scenario("the administrator manages users, quotas, sign-in settings and nodes", async (step) => {
  const administrator = await Visitor.administrator();
  const { page } = administrator;
  const name = `ada-${Date.now().toString(36)}`;
  await administrator.link("Administration").click();

  await step("a user signs in until they are revoked", async () => {
    await administrator.link("Users").click();
    await administrator.press("Add user");
    await administrator.fill({ Name: name });
    await administrator.press("Create token");
    const user = await Visitor.open();
    await user.go("/projects");
    await user.fill({ Token: (await page.locator(".issued code").textContent()) ?? "" });
    await user.press("Sign in with token");
    await user.sees("You have no projects yet");
    await administrator.press("Done");
    await administrator.inspect("admin-users");
    await administrator.submit("Revoke", {}, administrator.row(name));
    await user.sees("Your login has ended");
  });

  await step("a quota changes", async () => {
    await statemesh("projects", "create", name);
    await administrator.link("Quotas").click();
    await administrator.submit("Edit", { CPU: "3", Memory: "2Gi" }, administrator.row(name));
    await administrator.row(name).getByText("of 3 vCPU").waitFor();
    await administrator.inspect("admin-quotas");
    await kubectl("delete", "project", name, "--wait=false");
  });

  await step("a sign-in setting changes, and returns to its default", async () => {
    await administrator.link("Sign-in").click();
    const logins = page.getByRole("region", { name: "Logins" });
    await administrator.submit("Edit", { "CLI login days": "31" }, logins);
    match(await statemesh("users", "settings"), /wallets=true.*cliDays=31/s);
    await administrator.figure("CLI login days").getByText("31").waitFor();
    await administrator.inspect("admin-sign-in");
    await administrator.submit("Edit", { "CLI login days": "" }, logins);
    await administrator.figure("CLI login days").getByText("30").waitFor();
  });

  await step("the health page asks before it drains", async () => {
    await administrator.link("Zone health").click();
    await administrator.button("Drain").first().waitFor();
    await administrator.inspect("admin-health");
    await administrator.press("Drain");
    await administrator.press("Cancel");
  });

  await step("a node is drained and uncordoned", async () => {
    const row = page.getByRole("table", { name: "nodes" }).getByRole("row").filter({ hasText: "node-2" });
    await administrator.submit("Drain", {}, row);
    await row.getByText(/^Drain(ing|ed)/).waitFor();
    await administrator.press("Uncordon", row);
    await administrator.button("Drain", row).waitFor();
    equal(await kubectl("get", "node", "node-2", "-o", "jsonpath={.spec.unschedulable}"), "");
  });

  await step("each node has a reputation", async () => {
    await administrator.link("Reputation").click();
    await administrator.link("node-1").waitFor();
    await administrator.inspect("reputation");
    await administrator.link("node-1").click();
    await page.getByRole("heading", { name: "node-1", exact: true }).waitFor();
    await administrator.inspect("reputation-node");
  });

  await step("the CLI download and every link to the documentation work", async () => {
    const archive = `${consoleFolder}/statemesh-cli.zip`;
    const isOffered = existsSync(archive);
    if (!isOffered) writeFileSync(archive, "archive".repeat(100_000));
    try {
      await administrator.link("Docs and CLI").click();
      await page.reload();
      const [saved] = await Promise.all([page.waitForEvent("download"), administrator.link("Download the CLI").click()]);
      equal(readFileSync(await saved.path()).equals(readFileSync(archive)), true);
      await administrator.inspect("help");
    } finally {
      if (!isOffered) rmSync(archive);
    }
    for (const path of await page.locator("a[href^='/docs/']").evaluateAll((links) => links.map((each) => each.getAttribute("href")))) {
      equal((await page.goto(CONSOLE + path))?.status(), 200, `${path}`);
    }
    await administrator.inspect("documentation");
  });
});
