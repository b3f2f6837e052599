// SPDX-License-Identifier: Apache-2.0

import { type Database, engineOf, isRedis, serverOf } from "../../api/databases";
import { kubePath, withName } from "../../api/kube";
import type { Application } from "../../api/resources";
import { consoleText } from "../../core/advice";
import { words } from "../../core/format";
import { link } from "../../core/route";
import { go } from "../../shell/location";
import type { Scope } from "../../shell/scope";
import { Terminal } from "../../terminal/Terminal";
import { DeletionButton } from "../../ui/deletion";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { useWatch } from "../../ui/hooks";
import { Page, Tabs } from "../../ui/layout";
import { NotFound } from "../../ui/NotFound";
import { Status } from "../../ui/values";
import { Logs } from "../apps/Logs";
import { Metrics } from "../apps/Metrics";
import { FundsNotice } from "../money/FundsNotice";
import { DatabaseBackups } from "./DatabaseBackups";
import { DatabaseOverview } from "./DatabaseOverview";

const PSQL = ["psql", "--set=HISTFILE=/dev/null", "--pset=pager=off"];
const REDIS_CLI = ["sh", "-c", "REDISCLI_AUTH=$(cat /tmp/database/password) exec redis-cli"];
const TABS = ["overview", "terminal", "backups", "logs", "metrics"];

function Content({ scope, database, tab }: { scope: Scope; database: Database; tab: string }) {
  const applications = useWatch<Application>(kubePath(scope.name, "applications"));
  if (tab === "backups") return <DatabaseBackups scope={scope} database={database} />;
  return (
    <Loaded from={applications}>
      {(items) => {
        if (tab === "overview") return <DatabaseOverview scope={scope} database={database} applications={items} />;
        const server = items.find(({ metadata }) => metadata.name === serverOf(database.metadata.name));
        if (server && tab === "logs") return <Logs scope={scope} application={server} />;
        if (server && tab === "metrics") return <Metrics scope={scope} application={server} />;
        const pod = server?.status?.replicaStatuses?.find(({ state }) => state === "Ready")?.name;
        if (!pod)
          return (
            <Empty icon="databases" title="The server is not running">
              This tab opens by itself when the database is ready.
            </Empty>
          );
        // An abandoned client could hold locks, so it gets Ctrl+C and Ctrl+D.
        const client = {
          words: ["env", "TERM=xterm", ...(isRedis(database) ? REDIS_CLI : PSQL)],
          farewell: "\x03\x04",
        };
        return <Terminal command={{ project: scope.name, pod, container: "database", ...client }} />;
      }}
    </Loaded>
  );
}

export function DatabasePage({ scope, name, tab }: { scope: Scope; name: string; tab?: string }) {
  const found = useWatch<Database>(withName(kubePath(scope.name, "databases"), name));
  const parent: [string, string] = ["Databases", link("projects", scope.name, "databases")];
  const tabs = TABS.filter((each) => scope.canEdit || each !== "terminal");
  const current = tabs.find((each) => each === tab) ?? "overview";
  return (
    <Loaded from={found}>
      {([database]) => {
        if (!database) return <NotFound what="database" back={parent} />;
        const { phase, message } = database.status ?? {};
        const actions = (
          <DeletionButton
            project={scope.name}
            kind="database"
            name={name}
            options={{ backups: "Also delete its backups" }}
            done={() => go(parent[1])}
          />
        );
        return (
          <Page
            title={name}
            parent={parent}
            about={engineOf(database)}
            status={<Status value={database.metadata.deletionTimestamp ? "Deleting" : phase} />}
            actions={scope.canEdit && actions}
          >
            <FundsNotice scope={scope} />
            {message && (
              <Notice tone={phase === "Failed" ? "bad" : phase === "Pending" || phase === "Restoring" ? "" : "warn"}>
                {consoleText(message)}
              </Notice>
            )}
            <Tabs
              label="Database"
              items={tabs.map((key) => ({
                label: words(key),
                href: link("projects", scope.name, "databases", name, key),
                current: key === current,
              }))}
            />
            <Content scope={scope} database={database} tab={current} />
          </Page>
        );
      }}
    </Loaded>
  );
}
