// SPDX-License-Identifier: Apache-2.0
import { type Deploy, deploys, hideDeploy } from "../../api/deploys";
import { Notice, ProblemView } from "../../ui/feedback";
import { useStore } from "../../ui/hooks";
import { Card } from "../../ui/layout";

export const ProgressLines = ({ lines }: { lines: string[] }) => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it
  <div class="progress" role="log" aria-label="Progress lines" tabIndex={0}>
    <pre class="plain">{lines.join("\n")}</pre>
  </div>
);

export function DeployLog({ deploy, title }: { deploy: Deploy; title: string }) {
  const hide = (
    <button type="button" onClick={() => hideDeploy(deploy)}>
      Hide
    </button>
  );
  return (
    <Card
      title={title}
      about={deploy.running ? `You can use other pages meanwhile${deploy.request.git ? ", or close this tab" : ""}.` : undefined}
      actions={!deploy.running && hide}
    >
      <ProblemView problem={deploy.problem} />
      {deploy.warnings.map((warning) => (
        <Notice key={warning} tone="warn">
          {warning}
        </Notice>
      ))}
      <ProgressLines lines={deploy.lines} />
    </Card>
  );
}

/** The deploys of a project that are running or have failed. Their applications may not exist. */
export const OpenDeploys = ({ project }: { project: string }) => (
  <>
    {useStore(deploys)
      .filter((each) => each.project === project && (each.running || each.problem))
      .map((each) => (
        <DeployLog key={each.request} deploy={each} title={`Deploy of ${each.request.name ?? "a file"}`} />
      ))}
  </>
);

/** The last deploy of an application from this tab, unless it has nothing to tell. */
export function LastDeploy({ project, application, hasRecovered }: { project: string; application: string; hasRecovered: boolean }) {
  const last = useStore(deploys).find((each) => each.project === project && each.names.includes(application));
  if (hasRecovered && last?.problem?.code?.startsWith("SM-ROLLOUT-")) return null;
  return last && (last.running || last.problem || last.warnings.length > 0 || last.request.git) ? (
    <DeployLog deploy={last} title="Last deploy" />
  ) : null;
}
