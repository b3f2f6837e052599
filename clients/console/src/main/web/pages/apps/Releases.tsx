// SPDX-License-Identifier: Apache-2.0
import { kubePath, withLabel } from "../../api/kube";
import type { Release } from "../../api/resources";
import { consoleText } from "../../core/advice";
import { changesBetween } from "../../core/changes";
import { shortDigests } from "../../core/format";
import { sourceOf } from "../../core/sources";
import { Loaded } from "../../ui/feedback";
import { useWatch } from "../../ui/hooks";
import { OperationButton } from "../../ui/operations";
import { Table } from "../../ui/Table";
import { Name, Status, Time } from "../../ui/values";
import type { TabProps } from "./tab";

const MAX_LISTED_CHANGES = 5;

function Changes({ before, after, name }: { before: object; after: object; name: string }) {
  const changes = changesBetween(before, after, name).map(shortDigests);
  const more = changes.length - MAX_LISTED_CHANGES;
  return <pre class="plain">{[...changes.slice(0, MAX_LISTED_CHANGES), ...(more > 0 ? [`and ${more} more`] : [])].join("\n")}</pre>;
}

function Rollback({ scope, application, release }: TabProps & { release: Release }) {
  const { number } = release.spec;
  return (
    <OperationButton
      project={scope.name}
      operation="rollback"
      input={() => ({ name: application.metadata.name, release: number })}
      label="Roll back"
      title={`Roll back to release ${number}?`}
      submit={`Roll back to ${number}`}
      confirmation={`${application.metadata.name} has the code and the settings of release ${number} again.`}
    />
  );
}

export function Releases({ scope, application }: TabProps) {
  const id = application.status?.id;
  const releases = useWatch<Release>(id && withLabel(kubePath(scope.name, "releases"), "application-id", id));
  return (
    <Loaded from={releases}>
      {(items) => {
        const sorted = items.toSorted((a, b) => b.spec.number - a.spec.number);
        const changes = ({ spec, status }: Release) => {
          const before = sorted.find((other) => other.spec.number < spec.number);
          const commit = sourceOf(application.metadata.annotations, spec.template.containers[0]?.image)?.commit;
          return (
            <>
              {commit && (
                <p>
                  Commit <code>{commit.slice(0, 7)}</code>
                </p>
              )}
              {before ? (
                <Changes before={before.spec.template} after={spec.template} name={application.metadata.name} />
              ) : (
                <code>{shortDigests(spec.template.containers[0]?.image)}</code>
              )}
              {status?.failure && <p class="muted lines">{consoleText(status.failure.message)}</p>}
            </>
          );
        };
        const canReturnTo = ({ status }: Release) => scope.canEdit && status?.servedAt && status.state !== "Serving";
        return (
          <Table
            label="releases"
            rows={sorted}
            id={(row) => row.spec.number}
            columns={[
              {
                title: "Release",
                kind: "words",
                cell: (row) => (
                  <>
                    <strong>{row.spec.number}</strong>
                    <p class="muted">
                      <Time value={row.metadata.creationTimestamp} />
                    </p>
                  </>
                ),
              },
              {
                title: "State",
                cell: ({ status }) => <Status value={status?.state === "RollingOut" && status.failure ? "Failing" : status?.state} />,
              },
              { title: "Changes", cell: changes },
              { title: "By", kind: "wide", cell: (row) => <Name value={row.spec.changedBy} /> },
              {
                title: "Actions",
                kind: "actions",
                cell: (row) => canReturnTo(row) && <Rollback {...{ scope, application }} release={row} />,
              },
            ]}
            empty={<p class="muted">The zone has not accepted a release of this application yet.</p>}
          />
        );
      }}
    </Loaded>
  );
}
