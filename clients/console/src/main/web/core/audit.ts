// SPDX-License-Identifier: Apache-2.0
const VERBS: Record<string, string> = {
  create: "Created",
  update: "Changed",
  patch: "Changed",
  delete: "Deleted",
  exec: "Ran a command in",
  attach: "Attached to",
  portforward: "Forwarded a port of",
};

const NOUNS: Record<string, string> = {
  applications: "application",
  buckets: "bucket",
  configmaps: "configuration",
  customdomains: "domain",
  cronjobs: "scheduled job",
  databases: "database",
  deployments: "deployment",
  ingresses: "route",
  builds: "build",
  filesystems: "file system",
  jobs: "job",
  persistentvolumeclaims: "volume",
  pods: "replica",
  projects: "project",
  rolebindings: "permission",
  roles: "role",
  runs: "run",
  secrets: "secret",
  serviceaccounts: "service account",
  services: "service",
  virtualmachines: "virtual machine",
  volumes: "volume",
};

/** Requests, as `VERB RESOURCE NAME`, that mean more to a customer than the object that they change. */
const SENTENCES: [RegExp, string][] = [
  [/^create rolebindings statemesh-(owner|developer|viewer)-(.+)/, "Gave $2 the role $1"],
  [/^delete rolebindings statemesh-(owner|developer|viewer)-(.+)/, "Removed the role $1 from $2"],
  [/^create invitations (.+)/, "Created an invitation with the role $1"],
  [/^delete invitations (.+)/, "Revoked an invitation with the role $1"],
  [/^create serviceaccounts deploy-token-(.+)/, "Created the deploy token $1"],
  [/^delete serviceaccounts deploy-token-(.+)/, "Revoked the deploy token $1"],
  [/^patch serviceaccounts deploy-token-(.+)/, "Changed the deploy token $1"],
  [/^create roles deploy-token-(.+)-[0-9a-f]{8}(-releases)?$/, "Defined permissions for the deploy token $1"],
  [/^create rolebindings deploy-token-(.+)-[0-9a-f]{8}(-releases)?$/, "Granted permissions to the deploy token $1"],
  [/^create serviceaccounts\/token deploy-token-(.+)/, "Issued the secret of the deploy token $1"],
  [/^create serviceaccounts\/token (.+)/, "Issued a token for $1"],
  [/^create sources (.+)/, "Connected a repository to $1"],
  [/^(?:patch|update) sources (.+)/, "Changed the repository settings of $1"],
  [/^delete sources (.+)/, "Disconnected the repository of $1"],
  [/^create builds $/, "Started a build"],
  [/^create builds (.+)/, "Started the build $1"],
  [/^(?:patch|update) builds\/status (.+)/, "Recorded the progress of the build $1"],
  [/^(?:patch|update) sources\/status (.+)/, "Recorded the state of the repository of $1"],
  [/^(?:patch|update) \w+\/scale (.+)/, "Scaled $1"],
  [/^update billing\/wallet none(,.*)?$/, "Unlinked the wallet$1"],
  [/^update billing\/wallet (.+)/, "Linked the wallet $1"],
  [/^update billing\/limit none$/, "Removed the spend limit"],
  [/^update billing\/limit \$?(.+)/, "Set the spend limit to $$$1"],
  [/^update billing\/webhook none$/, "Removed the billing webhook"],
  [/^update billing\/webhook $/, "Set the billing webhook"],
  [/^update billing\/(credit|refund)s \$?(.+)/, "Granted a $1 of $$$2"],
];

/** Says what a request to the API did. */
export function auditSentence({ verb, resource, name }: { verb: string; resource: string; name: string }): string {
  const request = `${verb} ${resource} ${name}`;
  const known = SENTENCES.find(([pattern]) => pattern.test(request));
  if (known) return request.replace(...known);
  const noun = Object.keys(NOUNS).includes(resource) ? NOUNS[resource] : resource;
  if (verb === "deletecollection") return `Deleted several ${noun === resource ? noun : `${noun}s`}`;
  return `${VERBS[verb] ?? verb} ${name ? `the ${noun} ${name}` : `a new ${noun}`}`;
}

export interface AuditEntry {
  time: string;
  user: string;
  verb: string;
  resource: string;
  name: string;
}

/** Creating a token or an application takes several requests within this time. */
const STEP_MILLIS = 5000;

function isStepOf(first: AuditEntry, entry: AuditEntry): boolean {
  if (first.verb !== "create" || entry.user !== first.user || Date.parse(entry.time) - Date.parse(first.time) > STEP_MILLIS) return false;
  if (entry.verb === "patch") return entry.resource === first.resource && entry.name === first.name;
  const isToken = first.resource === "serviceaccounts" && first.name.startsWith("deploy-token-");
  return isToken && entry.verb === "create" && entry.resource !== first.resource && entry.name.startsWith(first.name);
}

/** Puts the requests that complete a creation below it. The entries and the result are newest first. */
export function withSteps(entries: AuditEntry[]): (AuditEntry & { steps: AuditEntry[] })[] {
  const rows: (AuditEntry & { steps: AuditEntry[] })[] = [];
  for (const entry of entries.toReversed()) {
    const last = rows.at(-1);
    if (last && isStepOf(last, entry)) last.steps.push(entry);
    else rows.push({ ...entry, steps: [] });
  }
  return rows.reverse();
}
