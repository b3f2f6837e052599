// SPDX-License-Identifier: Apache-2.0

import { change, kubePath, withName } from "../../api/kube";
import type { Application, Resource } from "../../api/resources";
import { words } from "../../core/format";
import { link } from "../../core/route";
import { go } from "../../shell/location";
import type { Scope } from "../../shell/scope";
import { ActionButton, FormButton } from "../../ui/actions";
import { DeletionButton } from "../../ui/deletion";
import { Loaded } from "../../ui/feedback";
import { useWatch } from "../../ui/hooks";
import { Page, Tabs } from "../../ui/layout";
import { Status, WebLink } from "../../ui/values";
import { Builds, FirstBuildPage } from "../git/Builds";
import { FundsNotice } from "../money/FundsNotice";
import { isManaged, phaseOf } from "./Applications";
import { DeployForm } from "./DeployForm";
import { Jobs } from "./Jobs";
import { Logs } from "./Logs";
import { Metrics } from "./Metrics";
import { Overview } from "./Overview";
import { Releases } from "./Releases";
import { Runtime } from "./Runtime";
import { Shell } from "./Shell";
import { Variables } from "./Variables";

const READING = {
  overview: Overview,
  logs: Logs,
  metrics: Metrics,
  builds: Builds,
  releases: Releases,
  variables: Variables,
  runtime: Runtime,
  jobs: Jobs,
};
const EDITING = { ...READING, terminal: Shell, settings: DeployForm };

const deletionOptions = ({ metadata }: Application) => ({
  ...(metadata.labels?.["statemesh.net/compose-project"] ? { stack: "Also delete the other services of its stack" } : {}),
  storage: "Also delete the volumes and shared folders that nothing else uses",
});

/** Start, stop and restart, for applications and virtual machines. */
export function PowerButtons({ plural, object }: { plural: string; object: Resource<{ stopped?: boolean }> }) {
  const { name } = object.metadata;
  const set = (spec: object, state: string) => () => change(plural, object, spec).then(() => `${name} is ${state}.`);
  if (object.spec.stopped) return <ActionButton work={set({ stopped: false }, "starting")}>Start</ActionButton>;
  return (
    <>
      <ActionButton work={() => set({ restartNonce: new Date().toISOString() }, "restarting")()}>Restart</ActionButton>
      <FormButton label="Stop" title={`Stop ${name}?`} submit="Stop now" work={set({ stopped: true }, "stopping")}>
        <p>It serves nothing until you start it again. Its volumes and addresses are kept, and the volumes are still charged.</p>
      </FormButton>
    </>
  );
}

export function ApplicationPage({ scope, name, tab = "overview" }: { scope: Scope; name: string; tab?: string }) {
  const found = useWatch<Application>(withName(kubePath(scope.name, "applications"), name));
  const parent: [string, string] = ["Applications", link("projects", scope.name, "apps")];
  return (
    <Loaded from={found}>
      {([application]) => {
        if (!application) return <FirstBuildPage scope={scope} name={name} parent={parent} />;
        const editable = scope.canEdit && !isManaged(application);
        const tabs = Object.entries(editable ? EDITING : READING);
        const [current, Tab] = tabs.find(([key]) => key === tab) ?? ["overview", Overview];
        const url = application.status?.urls?.[0];
        const actions = (
          <>
            <PowerButtons plural="applications" object={application} />
            <DeletionButton
              project={scope.name}
              kind="application"
              name={name}
              options={deletionOptions(application)}
              done={() => go(parent[1])}
            />
          </>
        );
        return (
          <Page
            title={name}
            parent={parent}
            status={<Status value={phaseOf(application)} />}
            about={url && <WebLink url={url} />}
            actions={editable && actions}
          >
            <FundsNotice scope={scope} />
            <Tabs
              label="Application"
              items={tabs.map(([key]) => ({
                label: words(key),
                href: link("projects", scope.name, "apps", name, key),
                current: key === current,
              }))}
            />
            <Tab scope={{ ...scope, canEdit: editable }} application={application} />
          </Page>
        );
      }}
    </Loaded>
  );
}
