// SPDX-License-Identifier: Apache-2.0

import type { Project, Session, Zone } from "../api/types";
import { link, type Route } from "../core/route";
import { AccountPage } from "../pages/account/AccountPage";
import { CliApproval } from "../pages/account/CliApproval";
import { Help } from "../pages/account/Help";
import { SignIn } from "../pages/account/SignIn";
import { Administration } from "../pages/admin/Administration";
import { ApplicationPage } from "../pages/apps/ApplicationPage";
import { Applications } from "../pages/apps/Applications";
import { DeployPage } from "../pages/apps/DeployPage";
import { Domains } from "../pages/apps/Domains";
import { Templates } from "../pages/apps/Templates";
import { DatabasePage } from "../pages/databases/DatabasePage";
import { Databases } from "../pages/databases/Databases";
import { MachinePage } from "../pages/machines/MachinePage";
import { Machines } from "../pages/machines/Machines";
import { Billing } from "../pages/money/Billing";
import { DeletedProject } from "../pages/money/DeletedProject";
import { Earnings } from "../pages/money/Earnings";
import { StatementPage } from "../pages/money/Statement";
import { WalletPage } from "../pages/money/WalletPage";
import { BlockPage, Blocks, TransactionPage } from "../pages/network/Chain";
import { NodePage, Nodes } from "../pages/network/Nodes";
import { Challenges, Reputations } from "../pages/network/Reputation";
import { Zones } from "../pages/network/Zones";
import { Audit } from "../pages/projects/Audit";
import { Join } from "../pages/projects/Join";
import { Members } from "../pages/projects/Members";
import { Notifications } from "../pages/projects/Notifications";
import { Projects } from "../pages/projects/Projects";
import { Tokens } from "../pages/projects/Tokens";
import { BucketPage } from "../pages/storage/BucketPage";
import { Buckets } from "../pages/storage/Buckets";
import { FileSystems } from "../pages/storage/FileSystems";
import { Volumes } from "../pages/storage/Volumes";
import { Loaded, Notice } from "../ui/feedback";
import type { Remote } from "../ui/hooks";
import { NotFound } from "../ui/NotFound";
import { type Scope, scopeOf } from "./scope";

interface Props {
  place: Route;
  zone: Zone;
  session?: Session;
  projects: Remote<{ items: Project[] }>;
}

export function Routes({ place, zone, session, projects }: Props) {
  const [section = "projects", first, second] = place.path;
  if (section === "zones") return <Zones />;
  if (section === "nodes") return first ? <NodePage name={first} zone={zone} session={session} /> : <Nodes zone={zone} session={session} />;
  if (section === "reputation") return first ? <Challenges name={first} /> : <Reputations />;
  if (section === "earnings") return <Earnings zone={zone} owner={first ?? session?.wallet ?? undefined} />;
  if (section === "chain" && first === "blocks" && second) return <BlockPage id={second} />;
  if (section === "chain" && first === "transactions" && second) return <TransactionPage hash={second} />;
  if (section === "chain") return <Blocks zone={zone} />;
  if (section === "help") return <Help zone={zone} session={session} />;
  if (section === "signin" || !session) return <SignIn zone={zone} session={session} place={place} />;
  if (section === "cli") return <CliApproval session={session} requestId={place.query.get("request") ?? ""} />;
  if (section === "account") return <AccountPage session={session} />;
  if (section === "wallet") return <WalletPage zone={zone} session={session} transfer={place.query.get("transfer")} />;
  if (section === "join" && first) return <Join project={first} code={place.query.get("invitation") ?? ""} projects={projects} />;
  if (["admin", "health"].includes(section) && session.administrator)
    return <Administration page={first} zone={zone} projects={projects} />;
  if (section !== "projects") return <NotFound what="page" />;
  if (!first) return <Projects zone={zone} projects={projects} />;
  return (
    <Loaded from={projects}>
      {({ items }) => {
        const project = items.find(({ metadata }) => metadata.name === first);
        if (!project) return <DeletedProject zone={zone} name={first} path={place.path.slice(2)} />;
        const suspension = project.spec?.suspension;
        return (
          <>
            {suspension && (
              <Notice tone="bad">
                <strong>The zone's administrator has suspended this project. Its data is kept.</strong>
                <p>{suspension.reason}</p>
              </Notice>
            )}
            <ProjectRoutes scope={scopeOf(project, zone)} path={place.path.slice(2)} />
          </>
        );
      }}
    </Loaded>
  );
}

function ProjectRoutes({ scope, path: [section = "apps", name, tab] }: { scope: Scope; path: string[] }) {
  if (section === "apps" && name) return <ApplicationPage scope={scope} name={name} tab={tab} />;
  if (section === "databases" && name) return <DatabasePage key={name} scope={scope} name={name} tab={tab} />;
  if (section === "vms" && name) return <MachinePage scope={scope} name={name} />;
  if (section === "buckets" && name) return <BucketPage scope={scope} name={name} />;
  if (section === "billing" && name)
    return <StatementPage zone={scope.zone} project={scope.name} owner={scope.project.spec.owner} name={name} />;
  const Section = SECTIONS.get(section);
  return Section ? <Section scope={scope} /> : <NotFound what="page" back={["Applications", link("projects", scope.name)]} />;
}

const SECTIONS = new Map([
  ["apps", Applications],
  ["deploy", DeployPage],
  ["databases", Databases],
  ["templates", Templates],
  ["vms", Machines],
  ["domains", Domains],
  ["volumes", Volumes],
  ["buckets", Buckets],
  ["files", FileSystems],
  ["billing", Billing],
  ["members", Members],
  ["tokens", Tokens],
  ["notifications", Notifications],
  ["audit", Audit],
]);
