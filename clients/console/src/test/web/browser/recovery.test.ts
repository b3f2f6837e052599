// SPDX-License-Identifier: Apache-2.0
import { deepEqual, equal, match } from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { scenario, Visitor } from "./Visitor";
import { TestWallet } from "./wallet";
import { CONSOLE, kubectl, routerPid, savedCustomer } from "./zone";

scenario("the console recovers from a lost connection and an ended login", async (step) => {
  const { key, project } = savedCustomer();
  const customer = await Visitor.withWallet(new TestWallet(key), `/projects/${project}/apps/ticker/logs`);
  const { page } = customer;
  const ticks = async () =>
    (await page.locator(".logs .line").allInnerTexts()).flatMap((line) => /tick (\d+)/.exec(line)?.[1] ?? []).map(Number);

  await step("a router that hangs and then dies is shown, and the log continues without a gap or a repetition", async () => {
    await customer.sees(/tick \d/);
    const pid = routerPid();
    process.kill(pid, "SIGSTOP");
    try {
      await customer.sees("The connection to the zone is lost.");
      await customer.inspect("connection-lost");
    } finally {
      process.kill(pid, "SIGKILL");
    }
    const last = Math.max(...(await ticks()));
    await page.getByText("The connection to the zone is lost.").waitFor({ state: "detached" });
    await page
      .locator(".logs .line")
      .last()
      .filter({ hasNotText: new RegExp(`tick ${last}$`) })
      .waitFor();
    const seen = await ticks();
    deepEqual(
      seen,
      seen.map((_, index) => (seen[0] ?? 0) + index),
    );
  });

  await step("the watches are live again", async () => {
    await kubectl("patch", "application", "ticker", "-n", project, "--type=merge", "-p", '{"spec":{"stopped":true}}');
    await page.locator(".page-head").getByText("Stopped").waitFor();
    await customer.press("Delete");
    await customer.fill({ "Type ticker to confirm": "shop" });
    await customer.press("Delete application");
    await customer.sees("Nothing was changed");
    await customer.fill({ "Type ticker to confirm": "ticker" });
    await customer.confirm();
    await customer.link("shop").waitFor();
    await customer.link("ticker").waitFor({ state: "detached" });
    await customer.inspect("applications");
  });

  await step("an ended login asks to sign in, and keeps what was typed", async () => {
    await customer.go(`/projects/${project}/deploy`);
    await customer.fill({ Variables: "DRAFT=kept" });
    const login = await page.evaluate(async () => (await (await fetch("/api/session")).json()).login);
    const elsewhere = await Visitor.open(Object.assign(new TestWallet(key), { announces: false }));
    await elsewhere.go("/account");
    await elsewhere.press("Continue with Browser Wallet");
    await elsewhere.button("Revoke").first().waitFor();
    await elsewhere.inspect("account");
    equal(await elsewhere.status("DELETE", `/logins/${login}`), 204);
    await customer.sees("Your login has ended");
    await customer.inspect("login-ended");
    await customer.press("Continue with Test Wallet");
    await page.getByRole("dialog").waitFor({ state: "detached" });
    equal(await page.getByLabel("Variables").inputValue(), "DRAFT=kept");
    await elsewhere.press("Sign out");
    await elsewhere.button("Continue with Browser Wallet").waitFor();
    equal(await elsewhere.status("GET", "/projects"), 401);
  });

  await step("the browser approves a login of the CLI", async () => {
    const words = [
      "login",
      CONSOLE,
      "--ca",
      `${process.env.STATEMESH_DATA}/ca.crt`,
      "--no-browser",
      "--data",
      `${process.env.HOME}/${project}`,
    ];
    const cli = spawn(`${process.env.STATEMESH}`, words);
    const exit = once(cli, "exit");
    try {
      let output = "";
      const printed = new Promise<void>((resolve) =>
        cli.stderr.on("data", (chunk) => {
          output += chunk;
          if (/\b[A-Z]{4}-[A-Z]{4}\b/.test(output) && /request=\w+\s/.test(output)) resolve();
        }),
      );
      await Promise.race([printed, exit]);
      match(output, /request=/);
      await page.goto(`${/https:\S+request=\w+/.exec(output)}`);
      await customer.fill({ Code: `${/\b[A-Z]{4}-[A-Z]{4}\b/.exec(output)}` });
      await customer.inspect("cli-approval");
      await customer.press("Approve");
      await customer.sees("The CLI is now logged in.");
      equal((await exit)[0], 0, output);
    } finally {
      cli.kill();
    }
  });
});
