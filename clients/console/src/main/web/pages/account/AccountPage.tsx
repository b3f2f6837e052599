// SPDX-License-Identifier: Apache-2.0
import { request } from "../../api/http";
import { signOut } from "../../api/session";
import type { Session } from "../../api/types";
import { pathOf } from "../../core/route";
import { ActionButton } from "../../ui/actions";
import { Loaded } from "../../ui/feedback";
import { usePoll } from "../../ui/hooks";
import { Card, Facts, Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Copyable, Name, Time } from "../../ui/values";

interface StoredLogin {
  id: string;
  user: string;
  kind: string;
  method: string;
  created: string;
  expires: string;
  current: boolean;
}

export function AccountPage({ session }: { session: Session }) {
  const logins = usePoll<{ items: StoredLogin[] }>("/logins", 5000);
  const revoke = (id: string) => request("DELETE", pathOf("logins", id)).then(() => "The login was revoked.");
  return (
    <Page title="Account" actions={<ActionButton work={signOut}>Sign out</ActionButton>}>
      <Card title="Identity">
        <Facts
          items={[
            ["User", <Copyable text={session.user} label="user name" />],
            ["Role", session.administrator && "Administrator of the zone"],
            ["Log in the CLI", <Copyable text={`statemesh login ${location.origin}`} label="command" />],
          ]}
        />
      </Card>
      <Card title="Logins">
        <Loaded from={logins}>
          {({ items }) => (
            <Table
              label="logins"
              rows={items}
              id={(row) => row.id}
              columns={[
                { title: "Client", cell: (row) => (row.current ? "This browser" : row.kind === "cli" ? "CLI" : "Browser") },
                { title: "User", kind: "wide", cell: (row) => <Name value={row.user} /> },
                { title: "Method", kind: "wide", cell: (row) => row.method },
                { title: "Created", cell: (row) => <Time value={row.created} /> },
                { title: "Expires", kind: "wide", cell: (row) => <Time value={row.expires} /> },
                {
                  title: "Actions",
                  kind: "actions",
                  cell: (row) => row.current || <ActionButton work={() => revoke(row.id)}>Revoke</ActionButton>,
                },
              ]}
            />
          )}
        </Loaded>
      </Card>
    </Page>
  );
}
