// SPDX-License-Identifier: Apache-2.0

import { deepEqual, equal, throws } from "node:assert/strict";
import { test } from "node:test";
import { deployRequest, suggestName } from "../../../main/web/core/deploy";
import { parseSshKeys } from "../../../main/web/core/keys";
import { decodeFile, parseVariables } from "../../../main/web/core/variables";

test("variables are read as .env files have them", () => {
  deepEqual(parseVariables("Variables", '\ufeff# note\r\nexport A=1\r\n\r\nB = "two words" # "note"\rC=a=b#c\nD='), {
    A: "1",
    B: "two words",
    C: "a=b#c",
    D: "",
  });
});

test("quoted values have several lines and escapes, as in --env-file", () => {
  const lines = ['KEY="-----BEGIN\r\n  a=b # c\n\n-----END"', 'N="a\\nb\\\\n\\0101\\$\\d"', 'Q="say \\"hi\\""', "S='a\\n\nit\\'s'"];
  deepEqual(parseVariables("Secrets", lines.join("\n")), {
    KEY: "-----BEGIN\n  a=b # c\n\n-----END",
    N: "a\nb\\nA$\\d",
    Q: 'say "hi"',
    S: "a\\n\nit's",
  });
  throws(() => parseVariables("Secrets", 'A="1\n2"\nB="x"y"'), /line 3, starts with a quote/);
});

test("a Compose file needs a name, and a repository has build variables", () => {
  throws(() => deployRequest("compose", { compose: "services: {}" }), /needs a name/);
  equal(deployRequest("compose", { compose: "services: {}", name: "blog" })?.name, "blog");
  equal(deployRequest("compose", { compose: "name: blog\nservices: {}" })?.compose, "name: blog\nservices: {}");
  deepEqual(deployRequest("git", { git: "https://example.com/a", buildEnv: "A=1" })?.buildEnv, { A: "1" });
});

test("a wrong variable is refused by its line, without its value", () => {
  const refusal = (text: string) => (thrown: Error) => thrown.message === `Secrets, line 2, ${text}`;
  throws(() => parseVariables("Secrets", "A=1\nhunter2"), refusal("does not have the form NAME=value."));
  throws(() => parseVariables("Secrets", "A=1\nA=2"), refusal("sets A a second time."));
  throws(() => parseVariables("Secrets", 'A=1\nB="open'), refusal("starts with a quote, but does not end with it."));
  throws(() => parseVariables("Secrets", "A=1\nB=one # note"), refusal("has a # that may start a comment."));
});

test("files are read as editors save them", () => {
  for (const encoding of ["utf8", "utf16le"] as const) equal(decodeFile("a", Buffer.from("\ufeffgröße", encoding)), "größe");
  throws(() => decodeFile("a.yaml", Buffer.from("größe", "latin1")), /a.yaml is not UTF-8/);
});

test("only OpenSSH public keys leave the browser", () => {
  deepEqual(parseSshKeys("# mine\r\nssh-ed25519\tAAAAC3 laptop \r\n"), ["ssh-ed25519 AAAAC3 laptop"]);
  throws(() => parseSshKeys("-----BEGIN OPENSSH PRIVATE KEY-----\nb3Bl"), /has a private key/);
  throws(() => parseSshKeys("---- BEGIN SSH2 PUBLIC KEY ----"), /RFC 4716/);
  throws(() => parseSshKeys("\nhunter2"), /line 2, is not an OpenSSH public key/);
});

test("a volume size without a path is refused", () => {
  throws(() => deployRequest("image", { image: "shop:2", volumeSize: "5Gi" }), /has a size, but no path/);
});

test("only the form's own failed attempt may be replaced", () => {
  const onlyNew = (attempted?: string) => deployRequest("image", { image: "shop:2" }, undefined, attempted)?.onlyNew;
  deepEqual([undefined, "blog", "shop"].map(onlyNew), [true, true, false]);
});

test("a name is suggested from the source", () => {
  const names = {
    "nginx:1.27": "nginx",
    "10.0.0.1:5000/team/My_App@sha256:abc": "my-app",
    "https://example.com/team/shop.git#feature/a:web/site": "shop",
    "git@example.com:team/2shop.git": "shop",
    "https://example.com/team/shop/": "shop",
  };
  deepEqual(Object.keys(names).map(suggestName), Object.values(names));
});

test("a new application never replaces one, and empty fields change nothing", () => {
  const sent = (request?: object) => JSON.parse(JSON.stringify(request));
  equal(deployRequest("image", { name: "shop" }), undefined);
  deepEqual(sent(deployRequest("image", { image: " web:1 ", replicas: "0", port: "", volumePath: "/data" })), {
    name: "web",
    image: "web:1",
    replicas: 0,
    env: {},
    secretEnv: {},
    volumes: [{ name: "data", path: "/data", size: "1Gi" }],
    onlyNew: true,
  });
  deepEqual(sent(deployRequest("git", { trigger: "Webhook" }, "shop")), {
    name: "shop",
    env: {},
    secretEnv: {},
    onlyNew: false,
  });
});

test("a repository's branch and folder come from their fields, or else from its URL", () => {
  const git = "https://example.com/a.git";
  equal(deployRequest("git", { git, folder: "web" })?.git, `${git}#:web`);
  equal(deployRequest("git", { git: `${git}#old:web`, branch: " new " })?.git, `${git}#new:web`);
  throws(() => deployRequest("git", { git, branch: "a:b" }), /Branch is 'a:b'/);
  throws(() => deployRequest("git", { git: "git@example.com:a.git" }), /must have the form https/);
});

test("registry credentials default to the image's registry", () => {
  for (const [image, server] of Object.entries({ "team/shop:1": "docker.io", "registry.example:5000/shop": "registry.example:5000" })) {
    deepEqual(deployRequest("image", { image, registryUser: "ada", registryPassword: "p" })?.registry, {
      server,
      username: "ada",
      password: "p",
    });
  }
});
