// SPDX-License-Identifier: Apache-2.0
// The fields of Kubernetes resources that the console uses. docs/reference/resources.md describes them.

export interface Resource<Spec = unknown, Status = unknown> {
  metadata: {
    name: string;
    namespace: string;
    uid: string;
    resourceVersion: string;
    creationTimestamp: string;
    deletionTimestamp?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    ownerReferences?: { kind: string; name: string }[];
  };
  spec: Spec;
  status?: Partial<Status>;
}

interface Phase {
  phase: string;
  reason: string;
  message: string;
}

export interface Condition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
}

export interface Failure {
  release: number;
  message: string;
  logLines?: string[];
  rolledBackTo?: number;
  time?: string;
}

export interface Replica {
  name: string;
  state: string;
  node?: string;
  restarts?: number;
  since?: string;
  message?: string;
}

type Amounts = { cpu?: string; memory?: string };

export interface ApplicationSpec {
  replicas?: number;
  stopped?: boolean;
  containers: {
    name: string;
    image: string;
    command?: string[];
    args?: string[];
    readinessProbe?: {
      http?: { path: string; port: number };
      tcp?: { port: number };
      exec?: { command: string[] };
      periodSeconds?: number;
      timeoutSeconds?: number;
    };
    env?: { name: string; value?: string; secret?: { name: string; key: string } }[];
    resources?: { requests?: Amounts; limits?: Amounts };
  }[];
  autoscaling?: Partial<Record<string, number>>;
  schedules?: { name: string; cron: string; timeZone?: string; run: { command: string[]; timeoutSeconds?: number } }[];
  entrypoints?: { port: number }[];
  volumes?: { name: string; path: string; size?: string }[];
  shared?: { name: string; path: string }[];
}

export type Application = Resource<
  ApplicationSpec,
  Phase & {
    id: string;
    replicas: number;
    readyReplicas: number;
    urls: string[];
    conditions: Condition[];
    replicaStatuses: Replica[];
    release: { number: number; failure?: Failure };
  }
>;

export type Release = Resource<
  { number: number; changedBy?: string; template: ApplicationSpec },
  { state: string; servedAt: string; failure: Failure }
>;

export interface HistoryEntry {
  reason: string;
  message?: string;
  actor?: string;
  about?: string;
  count?: number;
  last: string;
  warning?: boolean;
}

export type History = Resource<{ kind: string; name: string; entries?: HistoryEntry[] }>;

export type Pod = Resource<
  { containers: { name: string }[]; volumes?: { persistentVolumeClaim?: { claimName: string } }[] },
  { phase: string; containerStatuses: { name: string; restartCount: number }[] }
>;

export type Domain = Resource<{ application?: string; bucket?: string }, Phase & { missing: string[]; certificateUntil: string }>;

export type Claim = Resource<
  { volumeName?: string; storageClassName?: string; accessModes?: string[]; resources: { requests: { storage: string } } },
  Phase
>;

export type Volume = Resource<
  { snapshots?: string[]; purge?: boolean; backup?: { url: string; keep?: number } } | undefined,
  Phase & {
    claim: string;
    sizeBytes: number;
    filesBytes: number;
    usedOn: string;
    wantedCopies: number;
    copies: { node: string; whole: boolean }[];
    snapshots: { name: string; sizeBytes: number; takenAt: string }[];
    deletedAt: string;
    backup: { url?: string; nonce?: string; names?: string[]; provenAt?: string; failure?: string; warning?: string };
    backupProgress: { stage: string; doneBytes: number; totalBytes: number };
    restore: { keep: number; warning: string; completedAt: string; doneBytes: number; totalBytes: number; missingBytes: number };
  }
>;

/** The name of the application that serves the buckets of a project, and of its volume. */
export const OBJECT_SERVER = "statemesh-objects";

export type Bucket = Resource<
  { quota?: string; publicRead?: boolean; versioning?: boolean } | undefined,
  Phase & {
    url: string;
    backend: string;
    allowsAnonymous: boolean;
    empty: boolean;
    sizeBytes: number;
    objects: number;
    keys: { name: string; permission: string; secret: string }[];
  }
>;

export type FileSystem = Resource<{ size?: string; bucket?: { url: string } } | undefined, Phase>;

export type VirtualMachine = Resource<
  {
    cpus?: number;
    memory?: string;
    stopped?: boolean;
    image?: { source: string };
    disks: { name: string; size: string; volume?: string }[];
  },
  Phase & { node: string; pod: string; emulated: boolean; urls: string[] }
>;

export type KubeNode = Resource<{ unschedulable?: boolean }, { allocatable: Amounts; conditions: Condition[] }>;
