// SPDX-License-Identifier: Apache-2.0
import { kubePath, withName } from "../../api/kube";
import type { VirtualMachine } from "../../api/resources";
import { link } from "../../core/route";
import { go } from "../../shell/location";
import type { Scope } from "../../shell/scope";
import { Terminal } from "../../terminal/Terminal";
import { DeletionButton } from "../../ui/deletion";
import { Loaded, Notice } from "../../ui/feedback";
import { useWatch } from "../../ui/hooks";
import { Card, Facts, Page } from "../../ui/layout";
import { NotFound } from "../../ui/NotFound";
import { Status, WebLink } from "../../ui/values";
import { PowerButtons } from "../apps/ApplicationPage";
import { Events } from "../apps/Overview";
import { FundsNotice } from "../money/FundsNotice";
import { MachineSnapshots } from "./MachineSnapshots";
import { sizeOf } from "./Machines";

/** The container and the socket are those of net.statemesh.api.vm.RunnerPod. */
const SERIAL_CONSOLE = { container: "vm", words: ["/usr/bin/socat", "UNIX:/scratch/console", "STDIO,rawer,escape=29"], farewell: "\x1d" };

export function MachinePage({ scope, name }: { scope: Scope; name: string }) {
  const found = useWatch<VirtualMachine>(withName(kubePath(scope.name, "virtualmachines"), name));
  const parent: [string, string] = ["Virtual machines", link("projects", scope.name, "vms")];
  return (
    <Loaded from={found}>
      {([machine]) => {
        if (!machine) return <NotFound what="virtual machine" back={parent} />;
        const { spec, status } = machine;
        const pod = status?.phase === "Running" && status.pod;
        const actions = (
          <>
            <PowerButtons plural="virtualmachines" object={machine} />
            <DeletionButton
              project={scope.name}
              kind="machine"
              name={name}
              options={{ keepDisks: "Keep its disks" }}
              done={() => go(parent[1])}
            />
          </>
        );
        return (
          <Page title={name} parent={parent} status={<Status value={status?.phase} />} actions={scope.canEdit && actions}>
            <FundsNotice scope={scope} />
            {status?.message && !pod && <Notice tone={status.phase === "Failed" ? "bad" : ""}>{status.message}</Notice>}
            <Card title="Configuration">
              <Facts
                items={[
                  ["Size", `${sizeOf(machine)}${status?.emulated ? ", in software emulation" : ""}`],
                  ["Image", spec.image && <code>{spec.image.source}</code>],
                  ["Disks", spec.disks.map((disk) => `${disk.name} (${disk.size})`).join(", ")],
                  ["Node", status?.node],
                  ["Address", status?.urls?.[0] && <WebLink url={status.urls[0]} />],
                ]}
              />
            </Card>
            {scope.canEdit && (
              <Card title="Serial console">
                {pod ? (
                  <Terminal command={{ project: scope.name, pod, ...SERIAL_CONSOLE }} />
                ) : (
                  <p class="muted">The console opens when the guest is running.</p>
                )}
              </Card>
            )}
            <MachineSnapshots scope={scope} machine={machine} />
            <Events project={scope.name} application={name} />
          </Page>
        );
      }}
    </Loaded>
  );
}
