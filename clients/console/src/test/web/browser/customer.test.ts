// SPDX-License-Identifier: Apache-2.0
import { equal, match, notEqual } from "node:assert/strict";
import { MINUTES, scenario, Visitor } from "./Visitor";
import { TestWallet } from "./wallet";
import { exampleImage, saveCustomer, shareExampleWith, statemesh } from "./zone";

scenario("a new customer goes from a wallet to a running, paid application", async (step) => {
  const wallet = new TestWallet();
  const customer = await Visitor.open(wallet);
  const { page } = customer;
  let project = "";

  await step("a declined signature is explained, and the next one signs in", async () => {
    await customer.go("/");
    wallet.declines = true;
    await customer.press("Continue with Test Wallet");
    await customer.sees("The request was declined in Test Wallet.");
    await customer.inspect("sign-in");
    wallet.declines = false;
    await customer.press("Continue with Test Wallet");
    await customer.sees("You have no projects yet");
    await customer.inspect("projects-empty");
  });

  await step("the keyboard alone creates a project", async () => {
    await customer.button("New project").focus();
    await page.keyboard.press("Enter");
    await page.getByRole("dialog").waitFor();
    await page.keyboard.type("bakery");
    await page.keyboard.press("Enter");
    await customer.sees("This project has no funds yet");
    project = page.url().split("/").pop() ?? "";
    saveCustomer({ key: wallet.signer.privateKey, project });
    await Promise.all([
      shareExampleWith(project),
      statemesh("wallet", "send", wallet.address, "50"),
      customer.inspect("applications-empty"),
    ]);
  });

  await step("wrong amounts are refused, and a deposit arrives to the micro-dollar", async () => {
    await customer.link("Open billing").click();
    await customer.press("Add funds");
    await customer.sees("It decides disputes itself.");
    for (const [amount, refusal] of [
      ["1,50", "The amount is '1,50'"],
      ["51", "the wallet holds $50.00"],
    ] as const) {
      await customer.fill({ "Amount in dollars": amount });
      await customer.press("Sign and deposit");
      await customer.sees(refusal);
    }
    await customer.inspect("deposit");
    await customer.fill({ "Amount in dollars": "20.000001" });
    await customer.confirm();
    await customer.figure("Balance").getByTitle("$20.000001").waitFor();
  });

  await step("the price stands before the deploy", async () => {
    await customer.go(`/projects/${project}/deploy`);
    await customer.fill({ Image: await exampleImage(), Name: "Not A Name" });
    await page.getByRole("alert").waitFor();
    equal(await customer.button("Deploy").isEnabled(), false);
    await customer.fill({
      Name: "shop",
      Port: "8080",
      Replicas: "2",
      CPU: "100m",
      Memory: "256Mi",
      Variables: "MODE=one",
      Secrets: "KEY=hunter2",
    });
    await customer.sees("$0.00095 per hour at most");
    await customer.inspect("deploy");
    await customer.press("Deploy");
    await page.getByRole("heading", { name: "shop" }).waitFor({ timeout: 3 * MINUTES });
    await customer.figure("Ready replicas").getByText("2 of 2").waitFor();
    await customer.inspect("application");
    equal((await page.content()).includes("hunter2"), false);
  });

  await step("the application serves, and its terminal writes to its log", async () => {
    const [site] = await Promise.all([page.context().waitForEvent("page"), page.locator(".page-head a[target]").click()]);
    await site.getByText("Hello from StateMesh").waitFor();
    await site.close();
    await customer.link("Terminal").click();
    await customer.sees("Connected.");
    await page.keyboard.type("echo order $((6 * 7)) | tee /proc/1/fd/1\n");
    await page.locator(".xterm-accessibility-tree").getByText("order 42").waitFor();
    await page.keyboard.press("Control+]");
    equal(await page.locator(":focus").textContent(), "Reconnect");
    await customer.inspect("terminal");
    await customer.link("Logs").click();
    await page.getByRole("region", { name: "Log lines" }).getByText("order 42").waitFor();
  });

  await step("a change makes a release, and a rollback undoes it", async () => {
    await customer.link("Settings").click();
    await customer.fill({ Variables: "MODE=two" });
    await customer.sees("will be updated");
    await customer.inspect("settings");
    await customer.press("Deploy");
    await customer
      .figure("Variables")
      .getByText("MODE=two")
      .waitFor({ timeout: 3 * MINUTES });
    await customer.link("Releases").click();
    await customer.press("Roll back");
    await customer.press("Roll back to 1");
    await customer.sees("the settings of release 1 again", 3 * MINUTES);
    await customer.inspect("releases");
    await customer.link("Overview").click();
    match(await customer.figure("Variables").innerText(), /MODE=one/);
    notEqual(await customer.figure("Release").innerText(), "1");
  });

  await step("a failed deploy shows its cause, and is corrected in the same form", async () => {
    const image = await exampleImage();
    await customer.go(`/projects/${project}/deploy`);
    await customer.fill({ Image: image.replace(/\/.*/, `/${project}/missing:1`), Name: "menu" });
    await customer.sees("menu will be created");
    await customer.press("Deploy");
    await page
      .getByRole("alert")
      .getByText(/missing:1/)
      .first()
      .waitFor({ timeout: 4 * MINUTES });
    await customer.inspect("deploy-failed");
    await customer.fill({ Image: image });
    await customer.press("Deploy");
    await page
      .locator(".page-head")
      .getByText("Serving")
      .waitFor({ timeout: 3 * MINUTES });
  });

  await step("a Git repository is priced before it is built", async () => {
    await customer.go(`/projects/${project}/deploy`);
    await page.getByLabel("Git repository").check();
    await customer.fill({ "Repository URL": "https://git.example/team/blog.git" });
    await customer.sees("blog will be created");
    await customer.sees("per hour at most");
    await page.getByLabel("Variables", { exact: true }).fill("VITE_API_URL=https://api.example");
    await customer.sees("set VITE_API_URL under Build variables");
  });
});
