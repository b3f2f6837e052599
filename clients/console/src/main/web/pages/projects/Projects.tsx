// SPDX-License-Identifier: Apache-2.0
import { request } from "../../api/http";
import type { Account, Project, Zone } from "../../api/types";
import { bytes, cores, quantity, words } from "../../core/format";
import { stateOf } from "../../core/funds";
import { link } from "../../core/route";
import { go } from "../../shell/location";
import { titleOf } from "../../shell/scope";
import { FormButton } from "../../ui/actions";
import { Empty, Loaded } from "../../ui/feedback";
import { NameField } from "../../ui/fields";
import { type Remote, usePoll } from "../../ui/hooks";
import { Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Status } from "../../ui/values";
import { accountPath } from "../../wallet/payments";

const FUNDS_MILLIS = 30_000;
/** The states of an account in which its project runs nothing. */
const STOPPING = ["NoFunds", "OutOfFunds", "SpendLimitReached"];

export function usage({ spec, status }: Project, resource: "cpu" | "memory", format: (value: number) => string) {
  const limit = spec.quota?.[resource];
  return `${format(quantity(status?.usage?.[resource]))}${limit ? ` of ${format(quantity(limit))}` : ""}`;
}

function ProjectStatus({ zone, project: { metadata, spec, status } }: { zone: Zone; project: Project }) {
  const account = usePoll<Account>(zone.billing ? accountPath(metadata.name) : undefined, FUNDS_MILLIS).data;
  if (spec.suspension) return <Status value="Suspended" />;
  const funds = account && stateOf(account);
  return <Status value={status?.phase === "Ready" && funds && STOPPING.includes(funds) ? funds : status?.phase} />;
}

export function Projects({ zone, projects }: { zone: Zone; projects: Remote<{ items: Project[] }> }) {
  async function create(name?: string) {
    const { metadata } = await request<Project>("POST", "/projects", { name });
    await projects.refresh?.();
    go(link("projects", metadata.name));
  }
  const button = zone.selfService && (
    <FormButton label="New project" title="Create a project" tone="primary" submit="Create project" work={({ name }) => create(name)}>
      <NameField maxLength={30} />
    </FormButton>
  );
  return (
    <Page title="Projects" about="A project has its own applications, network, members and bill." actions={button}>
      <Loaded from={projects}>
        {({ items }) => (
          <Table
            label="projects"
            rows={items}
            id={(row) => row.metadata.name}
            text={(row) => `${row.metadata.name} ${titleOf(row)}`}
            columns={[
              {
                title: "Name",
                cell: (row) => (
                  <>
                    <a href={link("projects", row.metadata.name)}>{titleOf(row)}</a>
                    {titleOf(row) !== row.metadata.name && <p class="muted">{row.metadata.name}</p>}
                  </>
                ),
              },
              { title: "Status", cell: (row) => <ProjectStatus zone={zone} project={row} /> },
              { title: "Your role", kind: "words", cell: (row) => words(row.role) },
              { title: "Applications", kind: "wide number", cell: (row) => row.status?.usage?.applications ?? 0 },
              { title: "CPU", kind: "wide number", cell: (row) => usage(row, "cpu", cores) },
              { title: "Memory", kind: "wide number", cell: (row) => usage(row, "memory", bytes) },
            ]}
            empty={
              <Empty icon="projects" title="You have no projects yet">
                {zone.selfService
                  ? "Create a project to deploy your first application. A project costs nothing while it is empty."
                  : "Ask the zone's administrator for a project, or a project's owner to add you as a member."}
              </Empty>
            }
          />
        )}
      </Loaded>
    </Page>
  );
}
