// SPDX-License-Identifier: Apache-2.0
import { request } from "../../api/http";
import type { Project, Zone } from "../../api/types";
import { bytes, cores, quantity, words } from "../../core/format";
import { link } from "../../core/route";
import { go } from "../../shell/location";
import { titleOf } from "../../shell/scope";
import { FormButton } from "../../ui/actions";
import { Empty, Loaded } from "../../ui/feedback";
import { NameField } from "../../ui/fields";
import type { Remote } from "../../ui/hooks";
import { Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Status } from "../../ui/values";

export function usage({ spec, status }: Project, resource: "cpu" | "memory", format: (value: number) => string) {
  const limit = spec.quota?.[resource];
  return `${format(quantity(status?.usage?.[resource]))}${limit ? ` of ${format(quantity(limit))}` : ""}`;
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
              { title: "Name", cell: (row) => <a href={link("projects", row.metadata.name)}>{titleOf(row)}</a> },
              { title: "Status", cell: (row) => <Status value={row.spec.suspension ? "Suspended" : row.status?.phase} /> },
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
