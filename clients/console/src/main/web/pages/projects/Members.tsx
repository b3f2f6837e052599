// SPDX-License-Identifier: Apache-2.0

import { login } from "../../api/state";
import { words } from "../../core/format";
import { link, pathOf } from "../../core/route";
import { go } from "../../shell/location";
import type { Scope } from "../../shell/scope";
import { DialogButton } from "../../ui/actions";
import { DeletionButton } from "../../ui/deletion";
import { Empty, Loaded } from "../../ui/feedback";
import { Field } from "../../ui/fields";
import { usePoll } from "../../ui/hooks";
import { Card, Page } from "../../ui/layout";
import { OperationButton, OperationForm } from "../../ui/operations";
import { Table } from "../../ui/Table";
import { Name, Status } from "../../ui/values";
import { Invitations } from "./Invitations";
import { RoleField } from "./RoleField";

interface Member {
  user: string;
  role: string;
  primary: boolean;
  revoked: boolean;
}

export function Members({ scope }: { scope: Scope }) {
  const project = scope.name;
  const members = usePoll<{ items: Member[] }>(pathOf("projects", project, "members"));
  const actions = ({ user, role: current }: Member) => (
    <>
      <OperationButton
        label="Edit"
        title={`Change the role of ${user}`}
        project={project}
        operation="change-role"
        input={({ role }) => ({ user, role })}
        submit="Save"
        confirmation={`The role of ${user} was saved.`}
      >
        <RoleField current={current} />
      </OperationButton>
      <OperationButton
        label="Remove"
        title={`Remove ${user}?`}
        project={project}
        operation="remove-member"
        input={() => ({ user })}
        tone="danger"
        submit="Remove member"
        confirmation={`${user} was removed.`}
      />
    </>
  );
  const userField = <Field label="User name or wallet address" name="user" required />;
  const add = (
    <DialogButton label="Add member" title="Add a member" tone="primary">
      {(close) => (
        <OperationForm
          project={project}
          operation="add-member"
          input={({ user, role }) => ({ user: user?.trim(), role })}
          submit="Add"
          confirmation="The member was added."
          close={close}
        >
          {userField}
          <RoleField />
        </OperationForm>
      )}
    </DialogButton>
  );
  const replace = (
    <OperationButton
      label="Replace"
      title="Replace the primary owner"
      project={project}
      operation="replace-owner"
      input={({ user }) => ({ user: user?.trim() })}
      tone="danger"
      submit="Replace owner"
      confirmation="The primary owner was replaced."
    >
      {userField}
    </OperationButton>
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
              { title: "User", cell: (row) => [<Name value={row.user} />, " ", row.revoked && <Status value="Revoked" />] },
              { title: "Role", kind: "words", cell: (row) => (row.primary ? "Primary owner" : words(row.role)) },
              {
                title: "Actions",
                kind: "actions",
                cell: (row) => (row.primary ? scope.project.role === "administrator" && replace : scope.isOwner && actions(row)),
              },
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
            <OperationButton
              label="Leave"
              title={`Leave ${project}?`}
              project={project}
              operation="remove-member"
              input={() => ({ user: own.user })}
              tone="danger"
              submit="Leave project"
              confirmation={`You have left ${project}.`}
              done={() => go(link())}
            />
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
