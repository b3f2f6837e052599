// SPDX-License-Identifier: Apache-2.0
import { deepEqual, equal, ok } from "node:assert/strict";
import { MINUTES, scenario, Visitor } from "./Visitor";
import { TestWallet } from "./wallet";
import { CONSOLE, exampleImage, kubectl, savedCustomer, statemesh } from "./zone";

const MARKUP = "<img src=x onerror=alert(1)><b id=injected>bold</b>";

scenario("customers are isolated from each other and from their applications", async (step) => {
  const { key, project } = savedCustomer();
  const owner = await Visitor.withWallet(new TestWallet(key));
  const applications = `/k8s/apis/statemesh.net/v1alpha1/namespaces/${project}/applications`;
  const showsAsText = async () => {
    await owner.sees(MARKUP);
    equal(await owner.page.locator("#injected, main img").count(), 0);
  };

  await step("markup in errors, variables, logs and names stays text", async () => {
    await owner.go(`/projects/${project}/deploy`);
    await owner.fill({ Image: await exampleImage(), Name: MARKUP });
    await showsAsText();
    await owner.page.getByLabel("Compose file").check();
    const script = `echo 'listening on port 8080'; echo "$$NOTE"; while sleep 1; do echo "tick $$((n += 1))"; done`;
    const service = {
      image: await exampleImage(),
      entrypoint: ["sh", "-c", script],
      environment: { NOTE: MARKUP },
      stop_grace_period: "1s",
    };
    const text = JSON.stringify({ services: { ticker: service } }, null, 2).replace(/\n/g, "\r\n");
    await owner.page
      .getByLabel("Open a file")
      .setInputFiles({ name: "compose.yaml", mimeType: "text/yaml", buffer: Buffer.from(`\ufeff${text}`, "utf16le") });
    await owner.sees("ticker will be created");
    await owner.inspect("deploy-compose");
    await owner.press("Deploy");
    await owner.page.getByRole("heading", { name: "ticker" }).waitFor({ timeout: 3 * MINUTES });
    await showsAsText();
    await owner.link("Logs").click();
    await owner.sees("tick 2");
    await showsAsText();
    await owner.inspect("logs");
    const rename = (displayName: string) =>
      kubectl("patch", "project", project, "--type=merge", "-p", JSON.stringify({ spec: { displayName } }));
    await rename(MARKUP);
    await owner.link("Projects").click();
    await showsAsText();
    await rename("bakery");
    await owner.link("bakery").waitFor();
    await owner.inspect("projects");
  });

  await step("an application under the zone's domain can neither read nor use the login", async () => {
    const site = await owner.page.context().newPage();
    const statuses: number[] = [];
    const session = await owner.page.context().newCDPSession(site);
    await session.send("Network.enable");
    const loaded = await site.goto(await kubectl("get", "application", "shop", "-n", project, "-o", "jsonpath={.status.urls[0]}"));
    equal((await loaded?.request().allHeaders())?.cookie, undefined);
    await site.waitForLoadState("networkidle");
    session.on(
      "Network.responseReceivedExtraInfo",
      ({ statusCode, headers }) => /json/.test(headers["content-type"] ?? "") && statuses.push(statusCode),
    );
    const [cookie] = await owner.page.context().cookies(CONSOLE);
    const pod = await kubectl("get", "application", "shop", "-n", project, "-o", "jsonpath={.status.replicaStatuses[0].name}");
    const outcome = await site.evaluate(
      async ([origin, name, exec]) => {
        const read = await fetch(`${origin}/api/session`, { credentials: "include" }).then(
          () => "readable",
          () => "refused",
        );
        await fetch(`${origin}/api/projects`, { method: "POST", mode: "no-cors", credentials: "include", body: '{"name":"forged"}' }).catch(
          () => {},
        );
        const socket = await new Promise((resolve) =>
          Object.assign(new WebSocket(`${origin.replace("http", "ws")}${exec}`, "v5.channel.k8s.io"), {
            onopen: () => resolve("open"),
            onerror: () => resolve("refused"),
          }),
        );
        await new Promise((onload) => document.body.append(Object.assign(document.createElement("iframe"), { src: origin, onload })));
        // biome-ignore lint/suspicious/noDocumentCookie: the application tries to replace the console's cookie
        document.cookie = `${name}=planted; Secure; Path=/; Domain=${location.hostname.replace(/^[^.]+\./, "")}`;
        return { read, socket, cookies: document.cookie };
      },
      [CONSOLE, `${cookie?.name}`, `/api/k8s/api/v1/namespaces/${project}/pods/${pod}/exec?command=sh&stdout=true`] as const,
    );
    deepEqual(outcome, { read: "refused", socket: "refused", cookies: "" });
    ok(statuses.length >= 2 && statuses.every((status) => status === 401 || status === 403), `the console responded with ${statuses}`);
    equal(site.frames()[1]?.url().startsWith(CONSOLE), false);
    equal((await kubectl("get", "projects", "-o", "name")).includes("forged"), false);
    equal(await owner.status("GET", "/session"), 200);
    await site.close();
  });

  const guest = await Visitor.open();
  const guestName = `guest-${project}`;

  await step("another project is invisible", async () => {
    await guest.go(`/projects/${project}/apps/shop`);
    await guest.fill({ Token: await statemesh("users", "add", guestName) });
    await guest.press("Sign in with token");
    await guest.sees("There is no such project");
    await guest.inspect("not-found");
    for (const path of [applications, `/projects/${project}/audit`, `/billing/v1/projects/${project}`, `/history/${project}/shop/900`]) {
      ok([403, 404].includes(await guest.status("GET", path)), path);
    }
  });

  await step("a viewer sees the project, and changes nothing", async () => {
    await owner.go(`/projects/${project}/members`);
    await owner.submit("Add member", { "User name or wallet address": guestName });
    await owner.row(guestName).getByText("Viewer").waitFor();
    await owner.inspect("members");
    await guest.figure("Ready replicas").waitFor();
    const tabs = ["Overview", "Logs", "Metrics", "Builds", "Releases", "Variables", "Runtime", "Jobs"];
    deepEqual(await guest.page.locator(".tabs a").allInnerTexts(), tabs);
    const buttons: Record<string, string[]> = { billing: ["Show exact amounts"], members: ["Leave"] };
    for (const section of ["apps/shop/releases", "vms", "domains", "volumes", "buckets", "files", "billing", "members"]) {
      await guest.go(`/projects/${project}/${section}`);
      await guest.page.locator("main :is(table, .empty, .facts)").first().waitFor();
      deepEqual(await guest.page.locator("main button:not(.quiet)").allInnerTexts(), buttons[section] ?? [], section);
    }
    const attempts: [string, string, object?][] = [
      ["PATCH", `${applications}/shop`, { spec: { stopped: true } }],
      ["DELETE", `/projects/${project}/applications/shop`],
      ["POST", `/projects/${project}/rollback`, { name: "shop" }],
      ["PUT", `/projects/${project}/members/${guestName}`, { role: "owner" }],
      ["POST", `/billing/v1/projects/${project}/limit`, { amount: "0" }],
      ["GET", `/k8s/api/v1/namespaces/${project}/secrets`],
    ];
    const generation = () => kubectl("get", "application", "shop", "-n", project, "-o", "jsonpath={.metadata.generation}");
    const before = await generation();
    for (const attempt of attempts) equal(await guest.status(...attempt), 403, attempt.slice(0, 2).join(" "));
    equal(await generation(), before);
  });

  await step("a removed member loses the open page, and the audit trail names the owner", async () => {
    await owner.submit("Remove");
    await guest.sees("There is no such project");
    await owner.link("Audit trail").click();
    await owner
      .row(/the application ticker/)
      .locator(`[title="${new TestWallet(key).address}"]`)
      .waitFor();
    await owner.inspect("audit");
  });
});
