// SPDX-License-Identifier: Apache-2.0
// The responses of the console's server and of the billing API.
import type { Resource } from "./resources";

export interface Session {
  user: string;
  displayName?: string;
  wallet: string | null;
  administrator: boolean;
  login: string;
}

export interface Zone {
  name: string;
  url: string;
  signIn: { wallet: boolean; oidc: { name: string } | null; token: boolean };
  selfService: { projectsPerUser: number } | null;
  billing: boolean;
  chain: boolean;
  cliArchive: boolean;
}

type Limits = { cpu?: string; memory?: string; storage?: string; images?: string; applications?: number };

interface ProjectSpec {
  displayName?: string;
  owner?: string;
  quota?: Limits;
  suspension?: { reason: string };
}

export interface Project extends Resource<ProjectSpec, { phase: string; usage: Limits }> {
  role: "administrator" | "owner" | "developer" | "viewer";
}

export interface Plan {
  applications: { name: string; change: string; changes?: string[]; url?: string }[];
  objects?: { kind: string; name: string; change: string }[];
  /** Absent in a zone without billing, and if any application is unpriced. */
  maxHourlyMicros?: bigint | null;
  unpriced?: string[];
  notes?: string[];
}

export interface Account {
  zone: string;
  project: string;
  state: string;
  wallet: string;
  sponsored: boolean;
  availableMicros: bigint;
  heldMicros: bigint;
  creditMicros: bigint;
  hourlyMicros: bigint;
  walletHourlyMicros: bigint;
  requiredMicros: bigint;
  monthMicros: bigint;
  limitMicros: bigint | null;
  /** Null unless the hourly limit of the project's own wallet applies. */
  walletLimitMicros: bigint | null;
  /** The hourly limit that covers this project and the wallet's other projects. */
  neededWalletLimitMicros: bigint;
  /** Whether the charges of the last period, including traffic, exceeded the wallet's limit. */
  overWalletLimit: boolean;
  deleted?: boolean;
  linkChallenge: string;
}

export interface WalletSummary {
  wallet: string;
  tokenMicros: bigint;
  /** What is neither held nor on its way out. A project's account has the same amount as `availableMicros`. */
  freeMicros: bigint;
  heldMicros: bigint;
  spentMicros: bigint;
  withdrawingMicros: bigint;
  earnedMicros: bigint;
  claimedMicros: bigint;
  claimableMicros: bigint;
  autoClaimMicros: bigint;
  hourlyCapMicros: bigint;
  potVersion: number;
  /** What the wallet's projects cost. */
  hourlyMicros: bigint;
  /** Null until the wallet has set a limit, and in a first-version pot. */
  hourlyLimitMicros: bigint | null;
  /** The most that one signature can withdraw. */
  withdrawableMicros: bigint;
  movableMicros: bigint;
  movingMicros: bigint;
  /** Null if the zone decides disputes itself. */
  arbiter: string | null;
  pot: object;
}

export interface Bridge {
  enabled: boolean;
  paused: boolean;
  attesters: number;
  threshold: number;
  developmentRpc: string | null;
  foreign: { chainId: number; token: string };
  limits: { minimumMicros: bigint; perTransferMicros: bigint; largeMicros: bigint; delaySeconds: number };
}

export interface Tower {
  node: string;
  operator: string;
  owner: string;
  height: number;
  growing: boolean;
  slotsSinceProof: number;
  state: string;
  why: string;
  odds: number;
  earnedWei: bigint;
}

export interface NodeSize {
  cpuMillis: number;
  memoryBytes: number;
}

export interface Reputation {
  name: string;
  tier: string;
  ready: boolean;
  observed: boolean;
  failing: boolean;
  failure: string;
  offered: NodeSize;
  proven: NodeSize & { diskBytes: number; bitsPerSecond: number };
  availability: number;
  passRate: number;
  challenges: { epochSecond: number; passed: boolean; asked: NodeSize; proved: NodeSize; message: string }[];
}

export interface Election {
  epoch: number;
  time: string;
  epochEnd: string;
  elected: number;
  maxNodes: number;
  slotSeconds: number;
  towers: Tower[];
}
