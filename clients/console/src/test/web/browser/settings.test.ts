// SPDX-License-Identifier: Apache-2.0
import { match, notStrictEqual, ok, strictEqual } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { newCustomer } from "./customers";
import { MINUTES, scenario } from "./Visitor";
import { exampleImage, kubectl, statemesh } from "./zone";

const PRIVATE_KEY = '-----BEGIN-----\n"a$$b$(PORT)" \\n é\n-----END-----';

const template = (image: string) => `
x-template: {title: Notes, description: Takes notes., notes: Sign in with ADMIN_PASSWORD., secrets: [ADMIN_PASSWORD]}
services:
  \${INSTANCE}:
    image: ${image}
    ports: [{target: 8080, app_protocol: http}]
    mem_limit: 64m
    cpus: 0.1
    stop_grace_period: 1s
    environment:
      LOGIN: admin:\${ADMIN_PASSWORD}
      SITE: \${PUBLIC_URL}
`;

scenario("a customer deploys a template, and changes the application's settings", async (step) => {
  const { customer, project } = await newCustomer("settings");
  const { page } = customer;
  const cli = (...words: string[]) => statemesh(...words, "--project", project);
  const inReplica = (script: string) => statemesh("exec", "notes", "--project", project, "--", "sh", "-c", script);
  const card = (name: string) => page.getByRole("region", { name, exact: true });
  const open = async (path: string) => {
    await page.keyboard.press("Escape");
    await customer.go(`/projects/${project}/${path}`);
  };

  await step("two instances of the administrator's template have their own secrets, and keep them", async () => {
    writeFileSync("target/web-tests/notes.yaml", template(await exampleImage()));
    await statemesh("templates", "add", "notes", "target/web-tests/notes.yaml");
    match(await statemesh("templates", "list", "-o", "name"), /^nextcloud\nnotes$/m);
    await customer.link("Templates").click();
    await customer.press("Deploy", card("Ghost"));
    await customer.fill({ Name: "blog" });
    await customer.sees("per hour at most");
    await customer.inspect("template-review");
    await customer.press("Cancel");
    await customer.submit("Deploy", { Name: "notes" }, card("Notes"));
    await customer.press("Reveal ADMIN_PASSWORD");
    const password = await page.getByText(/^[0-9a-f]{48}$/).innerText();
    await customer.inspect("templates");
    const again = JSON.parse(await cli("templates", "deploy", "notes", "-o", "json")).at(-1);
    strictEqual(again.change, "unchanged");
    strictEqual(await inReplica("echo $LOGIN $SITE"), `admin:${password} ${new URL(again.url).origin}\n`);
    ok(!(await kubectl("get", "applications,releases,pods,configmaps", "-n", project, "-o", "json")).includes(password));
    await cli("templates", "deploy", "notes", "other");
    notStrictEqual(await cli("templates", "secrets", "other"), `ADMIN_PASSWORD=${password}\n`);
    await cli("delete", "other", "--yes");
    await statemesh("templates", "remove", "notes");
  });

  await step("a secret of several lines is added, revealed and removed", async () => {
    await open("apps/notes/variables");
    await customer.press("Add variable");
    await page.getByLabel("Kind", { exact: true }).selectOption("secret");
    await customer.fill({ Name: "PRIVATE_KEY", Value: PRIVATE_KEY });
    await customer.sees("Secret PRIVATE_KEY: (secret)");
    await customer.inspect("variable-review");
    await customer.confirm();
    await customer.submit("Edit", { Value: "a$$b" }, customer.row("SITE"));
    strictEqual(await inReplica('printf %s "$SITE$PRIVATE_KEY"'), `a$$b${PRIVATE_KEY}`);
    await customer.press("Reveal PRIVATE_KEY");
    strictEqual(await page.getByText("-----BEGIN").innerText(), PRIVATE_KEY);
    await customer.inspect("variables");
    await customer.submit("Remove", {}, customer.row("PRIVATE_KEY"));
    await customer.sees("Deployed notes.");
    await customer.row("PRIVATE_KEY").waitFor({ state: "detached" });
  });

  await step("the start command, health check, scaling and volumes change", async () => {
    await open("apps/notes/runtime");
    await customer.submit("Autoscale", { "Maximum replicas": "3" });
    await customer.figure("Maximum replicas").getByText("3").waitFor();
    await customer.submit("Set replicas", { Replicas: "1" });
    await customer.submit("Add volume", { Name: "data", Folder: "/data", Size: "320Mi" });
    await customer.submit("Edit", { Command: "echo up > /data/health && exec httpd -f -p 8080 -h /data" }, card("Start command"));
    await customer.submit("Edit", { Path: "/health" }, card("Health check"));
    await customer.figure("Path").getByText("/health").waitFor();
    await customer.inspect("runtime");
    await customer.link("Releases").click();
    await customer.sees('Health check, path: "/health"');
    await customer.inspect("releases-of-settings");
  });

  await step("a job runs and shows its output", async () => {
    await open("apps/notes/jobs");
    await customer.press("Add job");
    await customer.fill({ Name: "report", Command: "echo sold $((6 * 7))", Schedule: "often" });
    await customer.sees("Schedule is 'often'");
    await customer.fill({ Schedule: "@yearly" });
    await customer.confirm();
    await customer.press("Run now");
    await customer.row("report (manual)").getByText("Succeeded").waitFor();
    await customer.inspect("jobs");
    await customer.press("Output");
    await customer.sees("sold 42");
    await customer.inspect("job-output");
  });

  await step("a snapshot is restored, and a deleted volume is brought back", async () => {
    await inReplica("echo kept > /data/note && sync");
    await open("volumes");
    await customer.submit("Snapshot", { Name: "before" }, card("notes-data"));
    await customer.submit("Restore", { Name: "earlier" }, customer.row("before"));
    await customer
      .figure("Restored")
      .locator("time")
      .waitFor({ timeout: 2 * MINUTES });
    await customer.submit("Delete", { "Type earlier to confirm": "earlier" }, card("earlier"));
    await customer.press("Bring back");
    await card("earlier").waitFor();
    await inReplica("rm /data/note");
    await open("apps/notes/runtime");
    await customer.submit("Attach volume", { Folder: "/earlier" });
    strictEqual(await inReplica("cat /earlier/note"), "kept\n");
  });

  await step("a volume is backed up and restored, and a wrong key does not replace the right one", async () => {
    const { BACKUP_URL = "", AWS_CA_BUNDLE = "", AWS_ACCESS_KEY_ID = "", AWS_SECRET_ACCESS_KEY = "" } = process.env;
    const access = {
      "Backup folder": BACKUP_URL,
      "CA certificate": readFileSync(AWS_CA_BUNDLE, "utf8"),
      "Access key": AWS_ACCESS_KEY_ID,
      "Secret key": AWS_SECRET_ACCESS_KEY,
      Passphrase: "crème brûlée at noon",
    };
    await open("volumes");
    await customer.submit("Back up", access, card("earlier"));
    await customer.figure("Last verified backup").waitFor();
    await customer.press("Back up", card("earlier"));
    await customer.fill({ "Secret key": "mistyped" });
    await customer.press("Back up now and daily");
    await customer.sees("the settings stay as they were", 2 * MINUTES);
    await customer.inspect("volume-backup");
    await customer.press("Cancel");
    await customer.press("Restore a backup");
    await customer.fill({ ...access, Name: "refused", Passphrase: "another passphrase" });
    await customer.press("Restore as a new volume");
    await customer.sees("'refused' cannot be restored");
    await customer.press("Cancel");
    await card("refused").waitFor({ state: "detached" });
    await customer.submit("Restore", { Name: "drill" }, card("earlier"));
    await customer.inspect("volume-backups");
    await open("apps/notes/runtime");
    await customer.submit("Attach volume", { Folder: "/drill" });
    strictEqual(await inReplica("cat /drill/note"), "kept\n");
  });

  await kubectl("delete", "project", project, "--wait=false");
});
