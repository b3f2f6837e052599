// SPDX-License-Identifier: Apache-2.0
// The zone and the deploy library advise users of the CLI. This file says the same in terms of the console's pages.
import { fieldLabel } from "./labels";

/** Advice that can be part of any message. */
const PHRASES: [RegExp, string][] = [
  [/--port (\d+|PORT) gives it a URL/, "enter the port under Port to give it an address"],
  [/not on PORT: --port (\d+)/, "not on PORT: enter $1 under Port"],
  [/^--port is /, "Port is "],
  [/^--git is /, "Repository URL is "],
  [/--build-arg (\w+)=VALUE/, "set $1 under Build variables"],
  [/^--build-arg (?=cannot|is)/, "Build variables "],
  [/-e gives variables to the application, --build-arg to its build/, "enter its content under Secrets or Build variables"],
  [/→ --remove-orphans/, "→ delete it on its page if you no longer need it"],
  [/, or mount a file system: --shared \S+/, ", or share a named volume in a Compose file"],
  [/deploy to another --project/, "deploy to another project"],
  [/if both are the same, write 'name: ([\w-]+)'/, "if both are the same, enter $1 under Name"],
  [/so it needs --image, --path or -f/, "so it needs an image or a repository"],
  [/to delete it: statemesh volumes delete \S+/, "you can delete it under Volumes"],
  [/a volume of 'statemesh volumes list'/, "a volume that is listed under Volumes"],
  [/check kubectl get storageclasses/, "ask the zone administrator"],
  [/set the AWS_SECRET_ACCESS_KEY that belongs to the access key/, "enter the secret key that belongs to the access key"],
  [/; a temporary key also needs AWS_SESSION_TOKEN/, "; a temporary key works only in the CLI"],
  [/pass its PEM file with --ca-bundle or AWS_CA_BUNDLE/, "enter it under CA certificate"],
  [/set AWS_CA_BUNDLE to a file of PEM certificates/, "enter PEM certificates under CA certificate"],
  [/run the command again with AWS_\w+, AWS_\w+ and STATEMESH_BACKUP_PASSPHRASE set/, "enter the keys and the passphrase again"],
  [/AWS_ACCESS_KEY_ID(?=[;:]| and AWS_SECRET)/g, "the access key"],
  [/(?<=and |swapped with )AWS_SECRET_ACCESS_KEY/g, "the secret key"],
  [/set AWS_REGION to/, "set Region to"],
  [/set STATEMESH_BACKUP_PASSPHRASE to the one/, "enter the one"],
  [/no backup matches(?: --at '[^']*')?(?: --volume '[^']*')?/, "no backup matches the day and the original volume"],
  [/with --volume or --at/, "under Original volume or Day"],
  [/another backup with --at/, "another backup under Day"],
  [/; --at selects it/, "; enter its name under Day to restore it"],
  [/; --class chooses one/, ""],
  [/^SNAPSHOT is /, "Name is "],
  [/^Back-off restarting failed container (\S+).*/, "The container $1 exits, and is restarted after a pause. Its output is under Logs."],
  [/run: statemesh vms enable/, "enable them"],
  [/^(Balance: \$[\d,]+\.\d\d)\d+/, "$1"],
];

/** Whole next steps. An empty one is left out: it does not apply here, or it would delete something that still serves. */
const STEPS: [RegExp, string][] = [
  [/--help$|^statemesh (apps delete|status|up|logs master)\b|^(--project|--timeout|--scratch|kubectl explain) |-f zone\.yaml$/, ""],
  [/^statemesh apps (?:explain|info) (\S+)$/, "see the replicas and events of $1 under Overview"],
  [/^statemesh apps logs (\S+).*/, "see the output of $1 under Logs"],
  [/^statemesh apps releases (\S+)$/, "see the releases of $1 under Releases"],
  [/^statemesh apps rollback (\S+).*/, "roll $1 back under Releases"],
  [/^statemesh apps deploy (\S+) to update it$/, "change $1 under its Settings"],
  [/^statemesh apps deploy \S+ --path DIR$/, ""],
  [/^statemesh apps deploy \S+ --image REF.*/, "enter an image or a repository"],
  [/^statemesh volumes delete \S+ --snapshot .*/, "delete a snapshot of the volume"],
  [/^statemesh (?:databases|volumes|vms) info \S+$/, ""],
  [/^statemesh buckets delete \S+ --force$/, "choose to delete its objects too"],
  [/^statemesh projects delete \S+ --stores$/, "choose to delete its stores too"],
  [/^statemesh apps list$/, "see Applications"],
  [/^statemesh (members|buckets|volumes|projects) list\b.*/, "see the list of $1"],
  [/^statemesh members remove USER$/, "remove a member first"],
  [/^statemesh (wallet (deposit|link)|bill limit)\b.*/, "open Billing"],
  [/^a longer --timeout, if it is still starting$/, "wait, if it is still starting"],
];

const CLI_SYNTAX = /(^|\s)(statemesh [a-z]|kubectl |--[a-z])/;
const VIOLATION = /^((?:spec|metadata)\.\S+|NAME)(?= is )/;

export const consoleText = (text: string) =>
  PHRASES.reduce((result, [pattern, words]) => result.replace(pattern, words), text).replace(VIOLATION, (path) => fieldLabel(path));

export function consoleSteps(steps: string[]): string[] {
  const translated = steps.map((step) => {
    const [pattern, words] = STEPS.find(([each]) => each.test(step)) ?? [];
    if (pattern) return words ? step.replace(pattern, words) : "";
    const text = consoleText(step);
    return CLI_SYNTAX.test(text) && !/\bCLI\b|administrator/.test(text) ? `with the CLI: ${text}` : text;
  });
  return [...new Set(translated)].filter(Boolean);
}

/** One input of the form sets several fields, so that the server reports one wrong value several times. */
export function consoleEvidence(evidence: string[]): string[] {
  const lines = evidence.map(consoleText);
  const input = (line: string) => /^(CPU|Memory)(?: limit)?( is '[^']*')/.exec(line)?.slice(1).join("");
  return lines.filter((line, index) => !input(line) || lines.findIndex((other) => input(other) === input(line)) === index);
}

/** The warnings among the lines of a plan or a deploy. */
export const warningsIn = (lines: string[]) => [
  ...new Set(lines.filter((line) => line.startsWith("  ! ")).map((line) => consoleText(line.slice(4)))),
];
