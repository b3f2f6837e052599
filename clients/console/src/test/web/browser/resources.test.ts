// SPDX-License-Identifier: Apache-2.0
import { MINUTES, scenario, Visitor } from "./Visitor";
import { TestWallet } from "./wallet";
import { savedCustomer, serveEmptyDns, statemesh } from "./zone";

scenario("a customer manages domains, storage and virtual machines", async (step) => {
  const { key, project } = savedCustomer();
  const customer = await Visitor.withWallet(new TestWallet(key), `/projects/${project}/domains`);
  const { page } = customer;

  await step("a domain lists its DNS records", async () => {
    await serveEmptyDns();
    await customer.press("Add domain");
    await customer.fill({ Domain: "https://Bakery.Example/" });
    await page.getByLabel("Application", { exact: true }).selectOption("shop");
    await customer.confirm();
    await customer.figure("DNS records to set").getByText("bakery.example").waitFor();
    await customer.inspect("domains");
    await customer.submit("Delete", { "Type bakery.example to confirm": "bakery.example" });
    await customer.sees("No domains yet");
  });

  await step("a virtual machine boots, and its serial console takes input", async () => {
    await statemesh("vms", "enable", "--emulation");
    await customer.link("Virtual machines").click();
    await customer.submit("New machine", { Name: "oven", Image: "tiny", Port: "80" });
    await customer.sees("Connected.", 4 * MINUTES);
    const screen = page.locator(".xterm-accessibility-tree");
    await screen
      .getByText(/# ?$/)
      .first()
      .waitFor({ timeout: 3 * MINUTES });
    await page.keyboard.type("echo baked $((6 * 7))\n");
    await screen.getByText("baked 42").waitFor();
    await customer.figure("Address").getByRole("link").waitFor();
    await customer.inspect("machine");
    await customer.submit("Stop");
    await page
      .locator(".page-head")
      .getByText("Stopped")
      .waitFor({ timeout: 3 * MINUTES });
    await customer.link("Virtual machines").click();
    await customer.inspect("machines");
  });

  await step("a volume takes a snapshot and grows, and is not deleted under its machine", async () => {
    await customer.link("Volumes").click();
    const card = page.getByRole("region", { name: "oven-root" });
    await customer.submit("Snapshot", { Name: "before-upgrade" }, card);
    await customer.row("before-upgrade").waitFor();
    await customer.submit("Grow", { "New size": "512Mi" }, card);
    await card.getByText("784 MiB").waitFor();
    await customer.inspect("volumes");
    await customer.press("Delete", card);
    await customer.sees("The volume 'oven-root' is in use by");
    await page.keyboard.press("Escape");
  });

  await step("a bucket gives its credentials", async () => {
    await customer.link("Buckets").click();
    await customer.submit("New bucket", { Name: "photos", Quota: "1Gi" });
    await customer
      .row("photos")
      .getByText("Ready", { exact: true })
      .waitFor({ timeout: 4 * MINUTES });
    await customer.inspect("buckets");
    await customer.press("Credentials");
    await customer.figure("BUCKET_NAME").getByText("photos").waitFor();
    await customer.inspect("bucket-credentials");
    await page.keyboard.press("Escape");
  });

  await step("a file system is created and deleted", async () => {
    await customer.link("File systems").click();
    await customer.submit("New file system", { Name: "uploads", Quota: "5Gi" });
    await customer.row("uploads").getByText("5 GiB").waitFor();
    await customer.inspect("file-systems");
    await customer.submit("Delete", { "Type uploads to confirm": "uploads" });
    await customer.sees("No file systems yet");
  });
});
