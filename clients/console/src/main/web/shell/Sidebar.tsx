// SPDX-License-Identifier: Apache-2.0

import { useEffect, useState } from "preact/hooks";
import type { Project, Session, Zone } from "../api/types";
import { short } from "../core/format";
import { link } from "../core/route";
import { UnreadCount } from "../pages/projects/Notifications";
import { Select } from "../ui/fields";
import { useStore } from "../ui/hooks";
import { Icon, type IconName } from "../ui/Icon";
import { go, route } from "./location";
import { distinctTitleOf, scopeOf } from "./scope";
import { ThemeButton } from "./ThemeButton";

/** The name is also the last part of the page's path. */
type Entry = [name: IconName, label: string];

const PROJECT: Entry[] = [
  ["apps", "Applications"],
  ["databases", "Databases"],
  ["templates", "Templates"],
  ["vms", "Virtual machines"],
  ["domains", "Domains"],
  ["volumes", "Volumes"],
  ["buckets", "Buckets"],
  ["files", "File systems"],
  ["billing", "Billing"],
  ["members", "Members"],
  ["tokens", "Deploy tokens"],
  ["notifications", "Notifications"],
  ["audit", "Audit trail"],
];
const PERSONAL: Entry[] = [
  ["projects", "Projects"],
  ["wallet", "Wallet"],
];
const NETWORK: Entry[] = [
  ["zones", "Zones and prices"],
  ["nodes", "Nodes"],
  ["reputation", "Reputation"],
  ["earnings", "Earnings"],
  ["chain", "Chain"],
  ["help", "Docs and CLI"],
];
const NEED_BILLING = ["billing", "wallet", "earnings"];

export function Sidebar({ zone, session, projects, skip }: { zone: Zone; session?: Session; projects: Project[]; skip: () => void }) {
  const place = useStore(route);
  const [open, setOpen] = useState(false);
  const [section = session && "projects", inPath, part = "apps"] = place.path;
  const visited = section === "projects" ? inPath : undefined;
  useEffect(() => {
    setOpen(false);
    if (visited) sessionStorage.setItem("project", visited);
  }, [place]);
  const names = projects.map(({ metadata }) => metadata.name);
  const project = [visited, sessionStorage.getItem("project"), names[0]].find((name) => name && names.includes(name));

  const selected = projects.find(({ metadata }) => metadata.name === project);
  const links = (entries: Entry[], current: string | undefined, ...prefix: string[]) =>
    entries
      .filter(([name]) => (zone.billing || !NEED_BILLING.includes(name)) && (zone.chain || name !== "chain"))
      .map(([name, label]) => (
        <a key={name} href={link(...prefix, name)} aria-current={name === current ? "page" : undefined}>
          <Icon name={name} />
          <span>{label}</span>
          {name === "notifications" && selected && <UnreadCount scope={scopeOf(selected, zone)} isOpen={name === current} />}
        </a>
      ));

  return (
    <nav class={open ? "sidebar open" : "sidebar"} aria-label="Main">
      <button type="button" class="skip" onClick={skip}>
        Skip to content
      </button>
      <div class="row">
        <a class="brand grow" href={link()}>
          <Icon name="logo" />
          StateMesh <small>{zone.name}</small>
        </a>
        <button type="button" class="quiet menu" aria-label="Menu" aria-expanded={open} onClick={() => setOpen(!open)}>
          <Icon name={open ? "close" : "menu"} />
        </button>
      </div>
      <div class="entries">
        {project && (
          <>
            <Select
              aria-label="Project"
              value={project}
              options={projects.map((each) => [each.metadata.name, distinctTitleOf(each, projects)])}
              onChange={(event) => go(link("projects", event.currentTarget.value))}
            />
            {links(PROJECT, visited === project ? part.replace("deploy", "apps") : undefined, "projects", project)}
          </>
        )}
        {session && <small>Account</small>}
        {session && links(PERSONAL, visited ? undefined : section)}
        {session?.administrator && links([["admin", "Administration"]], section)}
        <small>Network</small>
        {links(NETWORK, section)}
        <div class="row user">
          <div class="grow">
            {session ? links([["account", short(session.displayName || session.user)]], section) : <a href={link("signin")}>Sign in</a>}
          </div>
          <ThemeButton />
        </div>
      </div>
    </nav>
  );
}
