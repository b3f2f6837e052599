// SPDX-License-Identifier: Apache-2.0

import { request } from "../../api/http";
import { login } from "../../api/state";
import type { Account } from "../../api/types";
import { consoleText } from "../../core/advice";
import { fundsNotifications, type Notification, notificationLink } from "../../core/notifications";
import { pathOf } from "../../core/route";
import { Store } from "../../core/store";
import type { Scope } from "../../shell/scope";
import { ActionButton, FormButton } from "../../ui/actions";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { Field } from "../../ui/fields";
import { usePoll, useStore } from "../../ui/hooks";
import { Card, Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Status, Time } from "../../ui/values";
import { accountPath } from "../../wallet/payments";

const COUNT_MILLIS = 60_000;
const PAGE_MILLIS = 10_000;
const MAX_READ_MARKS = 300;

/** Changes when this tab has marked notifications as read. */
const marked = new Store({});

function useNotifications({ name, project, zone }: Scope, pauseMillis: number) {
  const remote = usePoll<{ items: Notification[]; complete: boolean }>(pathOf("projects", name, "notifications"), pauseMillis);
  const funds = usePoll<Account & { webhook: boolean }>(zone.billing ? accountPath(name) : undefined, pauseMillis);
  const account = funds.data;
  const awaitsFunds = zone.billing && !account && !funds.problem;
  useStore(marked);
  const key = `read ${login.value.session?.user} ${project.metadata.uid}`;
  const read = localStorage.getItem(key)?.split("\n") ?? [];
  const items = [...fundsNotifications(account, new Date()), ...(remote.data?.items ?? [])];
  function markRead() {
    localStorage.setItem(key, [...new Set([...items.map(({ id }) => id), ...read])].slice(0, MAX_READ_MARKS).join("\n"));
    marked.set({});
  }
  return {
    remote: awaitsFunds ? { ...remote, data: undefined } : remote,
    account,
    items,
    unread: items.filter(({ id }) => !read.includes(id)),
    markRead,
  };
}

/** The count follows the page of notifications closely while that is open. */
export function UnreadCount({ scope, isOpen }: { scope: Scope; isOpen: boolean }) {
  const { length } = useNotifications(scope, isOpen ? PAGE_MILLIS : COUNT_MILLIS).unread;
  return length > 0 ? (
    <b class="unread">
      {length}
      <span class="hidden"> unread</span>
    </b>
  ) : null;
}

function Webhook({ scope, isSet }: { scope: Scope; isSet: boolean }) {
  const save = (url = "") => request("POST", accountPath(scope.name, "webhook"), { url });
  const actions = scope.isOwner && (
    <>
      {isSet && <ActionButton work={() => save("none")}>Remove webhook</ActionButton>}
      <FormButton label="Set webhook" title="Send billing warnings to a URL" submit="Save" work={({ url }) => save(url)}>
        <Field
          label="URL"
          name="url"
          type="url"
          required
          hint="A public HTTPS address. Requests are not signed, so put a secret into it. It is not shown again."
        />
      </FormButton>
    </>
  );
  return (
    <Card title="Billing webhook" actions={actions}>
      <p class="muted">
        {isSet ? "A webhook is set. It receives" : "No webhook is set. It would receive"} a request when funds run low, and when the project
        is paused or resumes.
      </p>
    </Card>
  );
}

export function Notifications({ scope }: { scope: Scope }) {
  const { remote, account, items, unread, markRead } = useNotifications(scope, PAGE_MILLIS);
  const mark = unread.length > 0 && (
    <button type="button" onClick={markRead}>
      Mark all as read
    </button>
  );
  return (
    <Page title="Notifications" about="Failed builds, crashes, warnings of databases and backups, and low funds." actions={mark}>
      {remote.data?.complete === false && <Notice tone="warn">This project is so large that some notifications may be missing.</Notice>}
      <Loaded from={remote}>
        {() => (
          <Table
            label="notifications"
            rows={items}
            id={(row) => row.id}
            text={(row) => `${row.title} ${row.message}`}
            columns={[
              {
                title: "What happened",
                cell: (row) => (
                  <>
                    <a href={notificationLink(scope.name, row)}>{row.title}</a>
                    <p class="muted">{consoleText(row.message)}</p>
                  </>
                ),
              },
              {
                title: "When",
                kind: "number",
                cell: (row) => (
                  <>
                    {unread.includes(row) && <Status value="New" />}
                    <p class="muted">{row.time ? <Time value={row.time} /> : "now"}</p>
                  </>
                ),
              },
            ]}
            empty={
              <Empty icon="notifications" title="Nothing needs your attention">
                The menu shows a count when something goes wrong in this project.
              </Empty>
            }
          />
        )}
      </Loaded>
      {account && <Webhook scope={scope} isSet={account.webhook} />}
    </Page>
  );
}
