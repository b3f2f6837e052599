// SPDX-License-Identifier: Apache-2.0

import { request } from "../../api/http";
import { login } from "../../api/state";
import { words } from "../../core/format";
import { link, pathOf } from "../../core/route";
import { go } from "../../shell/location";
import type { Scope } from "../../shell/scope";
import { FormButton } from "../../ui/actions";
import { DeletionButton } from "../../ui/deletion";
import { Empty, Loaded } from "../../ui/feedback";
import { Field } from "../../ui/fields";
import { usePoll } from "../../ui/hooks";
import { Card, Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Name } from "../../ui/values";
import { Invitations } from "./Invitations";
import { RoleField } from "./RoleField";

interface Member {
  user: string;
  role: string;
  primary: boolean;
}

export function Members({ scope }: { scope: Scope }) {
  const path = (...user: string[]) => pathOf("projects", scope.name, "members", ...user);
  const members = usePoll<{ items: Member[] }>(path());
  const setRole = (user = "", role = "") => request("PUT", path(user.trim()), { role }).then(() => `${user} now has the role ${role}.`);
  const actions = ({ user, role: current }: Member) => (
    <>
      <FormButton label="Edit" title={`Change the role of ${user}`} submit="Save" work={({ role }) => setRole(user, role)}>
        <RoleField current={current} />
      </FormButton>
      <FormButton label="Remove" title={`Remove ${user}?`} tone="danger" submit="Remove member" work={() => request("DELETE", path(user))}>
        <p>They lose access to this project. Replace any Secrets and keys that they have seen.</p>
      </FormButton>
    </>
  );
  const add = (
    <FormButton label="Add member" title="Add a member" tone="primary" submit="Add" work={({ user, role }) => setRole(user, role)}>
      <Field label="User name or wallet address" name="user" required />
      <RoleField />
    </FormButton>
  );
  const own = members.data?.items.find(({ user, primary }) => user === login.value.session?.user && !primary);
  return (
    <Page title="Members" about="The people who can use this project." actions={scope.isOwner && add}>
      <Loaded from={members}>
        {({ items }) => (
          <Table
            label="members"
            rows={items}
            id={(row) => row.user}
            text={(row) => row.user}
            columns={[
              { title: "User", cell: (row) => <Name value={row.user} /> },
              { title: "Role", kind: "words", cell: (row) => (row.primary ? "Primary owner" : words(row.role)) },
              { title: "Actions", kind: "actions", cell: (row) => scope.isOwner && !row.primary && actions(row) },
            ]}
            empty={
              <Empty icon="members" title="No members">
                Only the zone's administrators can use this project.
              </Empty>
            }
          />
        )}
      </Loaded>
      {scope.isOwner && <Invitations scope={scope} />}
      {own && (
        <Card title="Leave the project">
          <div class="row">
            <p class="muted grow">What you have created stays in the project.</p>
            <FormButton
              label="Leave"
              title={`Leave ${scope.name}?`}
              tone="danger"
              submit="Leave project"
              work={() => request("DELETE", path(own.user)).then(() => go(link()))}
            >
              <p>You lose access at once. Only an owner can add you again.</p>
            </FormButton>
          </div>
        </Card>
      )}
      {scope.isOwner && (
        <Card title="Delete the project">
          <div class="row">
            <p class="muted grow">This deletes all of its applications, virtual machines and data.</p>
            <DeletionButton
              project={scope.name}
              kind="project"
              name={scope.name}
              options={{ stores: "Also delete its databases, file systems, buckets and volumes" }}
              done={() => go(link())}
            />
          </div>
        </Card>
      )}
    </Page>
  );
}
