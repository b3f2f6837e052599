// SPDX-License-Identifier: Apache-2.0

import { quantity } from "../core/format";
import type { RecoveryWindow } from "../core/recovery";
import { change } from "./kube";
import type { Application, Condition, Resource } from "./resources";

export interface DatabaseSize {
  size: string;
  cpu: string;
  memory: string;
}

export type Database = Resource<
  Partial<DatabaseSize> & {
    engine?: string;
    publicAccess?: boolean;
    passwordNonce?: string;
    backupNonce?: string;
    backups?: { enabled?: boolean; retentionDays?: number; bucket?: { url: string } };
    restore?: { database?: string };
  },
  {
    phase: string;
    reason: string;
    message: string;
    version: string;
    majorVersions: number[];
    upgradeAvailable: boolean;
    endpoint: string;
    publicEndpoint: string;
    secret: string;
    volumeBytes: number;
    usedBytes: number;
    passwordNonce: string;
    restoredTo: string;
    server: { initialized?: boolean };
    conditions: Condition[];
    backups: {
      archive: string;
      url?: string;
      windows?: RecoveryWindow[];
      items?: { name: string; type: string; finishedAt: string; sizeBytes: number }[];
      verifiedAt?: string;
      backupNonce?: string;
    };
  }
>;

export const DATABASE_LABEL = "statemesh.net/database";

export const isRedis = ({ spec }: Database) => spec.engine === "redis";

export const engineOf = (database: Database) => `${isRedis(database) ? "Redis" : "PostgreSQL"} ${database.status?.version ?? ""}`.trim();

/** The name of a database's application and volume. */
export const serverOf = (database: string) => `db-${database}`;

/** The zone does not write its defaults into the spec. */
export const sizeOf = ({ size = "2Gi", cpu = "100m", memory = "512Mi" }: Partial<DatabaseSize> = {}): DatabaseSize => ({
  size: `${size}`,
  cpu: `${cpu}`,
  memory: `${memory}`,
});

/** Like sizeOf, but with the size of a volume that has grown beyond the spec. */
export function presentSize({ spec, status }: Database): DatabaseSize {
  const wanted = sizeOf(spec);
  const mebibytes = Math.floor((status?.volumeBytes ?? 0) / 2 ** 20);
  if (mebibytes <= Math.ceil(quantity(wanted.size) / 2 ** 20)) return wanted;
  return { ...wanted, size: mebibytes % 1024 === 0 ? `${mebibytes / 1024}Gi` : `${mebibytes}Mi` };
}

/** Starts an action, which the zone does once for each new value of its field. */
export const startAction = (database: Database, action: "backup" | "verify" | "password" | "upgrade", spec: object = {}) =>
  change("databases", database, { ...spec, [`${action}Nonce`]: new Date().toISOString() });

export const usersOf = ({ metadata }: Database, applications: Application[]) =>
  applications
    .filter(({ spec }) => spec.containers.some(({ env }) => env?.some(({ secret }) => secret?.name === `database.${metadata.name}`)))
    .map((application) => application.metadata.name)
    .filter((name) => name !== serverOf(metadata.name));
