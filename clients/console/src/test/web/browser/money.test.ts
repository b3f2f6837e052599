// SPDX-License-Identifier: Apache-2.0
import { equal, match } from "node:assert/strict";
import { parseDollars } from "../../../main/web/core/money";
import { MINUTES, scenario, Visitor } from "./Visitor";
import { TestWallet } from "./wallet";
import { operatorKey, savedCustomer, statemesh, zoneFile } from "./zone";

scenario("the customer is billed, and an operator claims the earnings", async (step) => {
  const { key, project } = savedCustomer();
  const wallet = new TestWallet(key);
  const customer = await Visitor.withWallet(wallet, `/projects/${project}/billing`);
  const operator = await Visitor.open();
  const micros = async (label: string) => parseDollars((await operator.figure(label).innerText()).replace(/,/g, "")) ?? -1n;

  await step("the bill and the charts show the application", async () => {
    await customer.row(/shop.*CPU/).waitFor({ timeout: 4 * MINUTES });
    await customer.submit("Spend limit", { "Dollars per calendar month": "15" });
    await customer.sees("Limit $15.00");
    await customer.press("Spend limit");
    equal(await customer.page.getByLabel("Dollars per calendar month").inputValue(), "15");
    await customer.press("Cancel");
    await customer.inspect("billing");
    await customer.go(`/projects/${project}/apps/shop/metrics`);
    await customer.page.getByRole("img", { name: /Memory, with a peak/ }).waitFor();
    await customer.inspect("metrics");
  });

  await step("the bridge carries tokens both ways", async () => {
    await statemesh("chain", "send", wallet.address, "1", "--rpc", `http://127.0.0.1:${zoneFile("bridge/dev.json").rpcPort}`);
    await statemesh("bridge", "deposit", "40");
    await customer.link("Wallet").click();
    await customer.press("Show exact amounts");
    await customer.figure("In your wallet").getByText("$29.999999").waitFor();
    await customer.submit("Bridge out", { "Amount in dollars": "10" });
    await customer.sees(/withdrawal-\d+ is paid/, 2 * MINUTES);
    await customer.figure("In your wallet").getByText("$19.999999").waitFor();
    await customer.submit("Bridge in", { "Amount in dollars": "7" });
    await customer.sees(/deposit-\d+ is paid/, 2 * MINUTES);
    await customer.figure("Available").getByText("$26.99").waitFor();
    await customer.row(/withdrawal-\d+.*\$10\.00/).waitFor();
    await customer.inspect("wallet");
  });

  await step("the first deposit has set a limit, which the customer changes", async () => {
    await customer.figure("Limit").getByText("$0.119").waitFor();
    await customer.submit("Set limit", { "Dollars per hour": "0.25" });
    await customer.figure("Limit").getByText("$0.25").waitFor();
  });

  await step("a withdrawal needs the account that owns the balance", async () => {
    const own = wallet.signer;
    wallet.signer = new TestWallet().signer;
    await customer.press("Withdraw");
    await customer.fill({ "Amount in dollars": "1.25" });
    await customer.press("Sign and withdraw");
    await customer.sees(`is not using the account ${own.address.toLowerCase()}`);
    wallet.signer = own;
    await customer.confirm();
    await customer.sees("Requested $1.25.");
  });

  await step("an operator follows a tower to its earnings, and claims them without a login", async () => {
    await operator.go("/nodes");
    await operator
      .row("node-1")
      .getByText("Elected")
      .waitFor({ timeout: 3 * MINUTES });
    await operator.link("node-1").click();
    await operator.page.getByRole("img", { name: /Tower growth, with a peak of [1-9]/ }).waitFor();
    equal(await operator.figure("Election odds").innerText(), "100%");
    await operator.inspect("node");
    await operator.link("Show earnings").click();
    await operator.press("Show exact amounts");
    await operator.button(/^Claim \$/).waitFor({ timeout: 4 * MINUTES });
    await operator.inspect("earnings");
    const [held, claimed] = [await micros("In the wallet"), await micros("Claimed")];
    const shown = await operator.figure("Claimed").innerText();
    await operator.press(/^Claim \$/);
    await operator.figure("Claimed").getByText(shown, { exact: true }).waitFor({ state: "detached" });
    equal((await micros("In the wallet")) - held, (await micros("Claimed")) - claimed);
  });

  await step("an owner with earnings turns on automatic claims, and a wallet without any is refused", async () => {
    await customer.link("Earnings").click();
    await customer.press("Claim automatically");
    await customer.fill({ "Threshold in dollars": "5" });
    await customer.press("Sign and save");
    await customer.sees("has no settled earnings yet");

    const owner = await Visitor.withWallet(new TestWallet(operatorKey("node-1")));
    await owner.link("Earnings").click();
    await owner.submit("Claim automatically", { "Threshold in dollars": "5" });
    await owner.sees("Automatic from $5.00");
  });

  await step("everyone sees prices, blocks and transactions", async () => {
    await operator.link("Zones and prices").click();
    match(await operator.row("vCPU-hour").innerText(), /\$0\.0035/);
    await operator.sees("This zone is not part of a region.");
    await operator.inspect("zones");
    await operator.link("Chain").click();
    await operator.row(/ago|now/).waitFor();
    await operator.inspect("chain");
    const hash = /0x[0-9a-f]{64}/.exec(await statemesh("chain", "send", wallet.address, "1.5", "-o", "json"));
    await operator.fill({ "Block number, block hash or transaction hash": `${hash}` });
    await operator.press("Look up");
    await operator.figure("Value").getByText("1.5 MESH").waitFor();
    await operator.inspect("transaction");
    await operator.figure("Block").getByRole("link").click();
    await operator.row("1.5 MESH").waitFor();
    await operator.inspect("block");
  });

  await step("the administrator's link shows the machines", async () => {
    const administrator = await Visitor.administrator();
    equal(administrator.page.url().includes("link="), false);
    await administrator.link("Nodes").click();
    await administrator.row(/node-1.*Ready/).waitFor();
    await administrator.inspect("nodes");
  });
});
