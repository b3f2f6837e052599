// SPDX-License-Identifier: Apache-2.0

import type { Project, Zone } from "../../api/types";
import type { Remote } from "../../ui/hooks";
import { NotFound } from "../../ui/NotFound";
import { Health } from "./Health";
import { Quotas } from "./Quotas";
import { SignInSettings } from "./SignInSettings";
import { Users } from "./Users";
import { ZoneDeletedStores } from "./ZoneDeletedStores";

export function Administration({ page = "health", zone, projects }: { page?: string; zone: Zone; projects: Remote<{ items: Project[] }> }) {
  if (page === "users") return <Users />;
  if (page === "quotas") return <Quotas projects={projects} />;
  if (page === "deleted") return <ZoneDeletedStores />;
  if (page === "sign-in") return <SignInSettings zone={zone} />;
  return page === "health" ? <Health /> : <NotFound what="page" />;
}
