// SPDX-License-Identifier: Apache-2.0

import { request } from "../../api/http";
import { pathOf } from "../../core/route";
import { FormButton } from "../../ui/actions";
import { Empty, Loaded } from "../../ui/feedback";
import { NameField } from "../../ui/fields";
import { usePoll } from "../../ui/hooks";
import { DaysField, IssueButton } from "../../ui/IssueButton";
import { Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Name, Time } from "../../ui/values";
import { AdminTabs } from "./AdminTabs";

interface User {
  name: string;
  projects: string[];
  created: string;
  /** Empty for a user who signs in with a wallet or at the OIDC provider. */
  expires: string;
}

const ADVICE = "The user pastes it on the sign-in page, and can then log in the CLI.";

const issue = async (name = "", days = "", renew = false) =>
  (await request<{ token: string }>("POST", "/admin/users", { name, days: Number(days), renew })).token;

async function revoke(name: string) {
  const { revoked } = await request<{ revoked: string[] }>("DELETE", pathOf("admin", "users", name));
  return `Revoked ${[`the user ${name}`, ...revoked].join(", ")}.`;
}

const actions = ({ name, expires }: User) => (
  <>
    {expires && (
      <IssueButton
        label="Renew"
        title={`Create another token for ${name}`}
        noun="token"
        advice={ADVICE}
        issue={({ days }) => issue(name, days, true)}
      >
        <p>Earlier tokens stay valid.</p>
        <DaysField usual={365} />
      </IssueButton>
    )}
    <FormButton label="Revoke" title={`Revoke ${name}?`} tone="danger" submit="Revoke user" work={() => revoke(name)}>
      <p>
        Their logins and the tokens that are recorded as theirs stop working, their Git connections are suspended, and they cannot sign in
        again. Their projects keep running.
      </p>
    </FormButton>
  </>
);

export function Users() {
  const add = (
    <IssueButton
      label="Add user"
      title="Add a user"
      tone="primary"
      noun="token"
      advice={ADVICE}
      issue={({ name, days }) => issue(name, days)}
    >
      <NameField maxLength={63} />
      <DaysField usual={365} />
    </IssueButton>
  );
  return (
    <Page title="Users" about="Everyone who was added to this zone or has signed in to it." actions={add}>
      <AdminTabs />
      <Loaded from={usePoll<{ items: User[] }>("/admin/users", 15_000)}>
        {({ items }) => (
          <Table
            label="users"
            rows={items}
            id={(row) => row.name}
            text={(row) => `${row.name} ${row.projects.join(" ")}`}
            columns={[
              { title: "Name", cell: (row) => <Name value={row.name} /> },
              { title: "Owns", cell: (row) => row.projects.join(", ") },
              { title: "Added", kind: "wide", cell: (row) => <Time value={row.created} /> },
              { title: "Token expires", kind: "wide", cell: (row) => <Time value={row.expires} /> },
              { title: "Actions", kind: "actions", cell: actions },
            ]}
            empty={
              <Empty icon="members" title="No users yet">
                Add a user, or let people sign in by themselves.
              </Empty>
            }
          />
        )}
      </Loaded>
    </Page>
  );
}
