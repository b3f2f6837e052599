// SPDX-License-Identifier: Apache-2.0
import { centsUp, dollars, lasts } from "./money";

interface Funds {
  state: string;
  availableMicros: bigint;
  heldMicros: bigint;
  creditMicros: bigint;
  requiredMicros: bigint;
  walletHourlyMicros?: bigint;
  walletLimitMicros?: bigint | null;
  neededWalletLimitMicros?: bigint;
  overWalletLimit?: boolean;
  limitMicros?: bigint | null;
  monthMicros?: bigint;
}

export const balanceOf = (account: Funds) => account.availableMicros + account.heldMicros + account.creditMicros;

/** Says how long the balance lasts, while the wallet's other projects go on spending. */
export function runwayOf(account: Funds & { hourlyMicros: bigint; walletHourlyMicros: bigint }): string | undefined {
  const { availableMicros, hourlyMicros, walletHourlyMicros } = account;
  const share = walletHourlyMicros > hourlyMicros ? (availableMicros * hourlyMicros) / walletHourlyMicros : availableMicros;
  const time = lasts(share + account.heldMicros + account.creditMicros, hourlyMicros);
  return time && `Lasts ${time}`;
}

/** The monthly spend limit that the project needs, if its present one is lower. */
export function neededSpendLimit({ limitMicros = null, monthMicros = 0n, requiredMicros }: Funds): bigint | undefined {
  return limitMicros !== null && limitMicros < monthMicros + requiredMicros ? monthMicros + requiredMicros : undefined;
}

/** Whether the wallet has the funds, but its hourly limit keeps the zone from charging them. */
export function exceedsWalletLimit(account: Funds): boolean {
  const { walletLimitMicros = null, neededWalletLimitMicros = 0n, overWalletLimit = false } = account;
  const isStopping = ["PausePending", "SpendLimitReached", "OutOfFunds"].includes(account.state);
  const isFunded = balanceOf(account) >= account.requiredMicros;
  return isStopping && isFunded && walletLimitMicros !== null && (overWalletLimit || walletLimitMicros < neededWalletLimitMicros);
}

/** The zone has one state for both limits. The balance and the limits change at once, and the zone's state follows a little later. */
export function stateOf(account: Funds): string {
  const { state, requiredMicros } = account;
  if (balanceOf(account) === 0n && requiredMicros <= 1n) return "NoFunds";
  if (!["OutOfFunds", "SpendLimitReached"].includes(state)) return state;
  if (neededSpendLimit(account) !== undefined) return "SpendLimitReached";
  if (balanceOf(account) < requiredMicros) return "OutOfFunds";
  if (exceedsWalletLimit(account)) return account.walletLimitMicros === 0n ? "NoWalletLimit" : "WalletLimitReached";
  return "FundsArrived";
}

/** Returns twice the projects' cost, but at least the deposit divided over a week, and at most the deposit divided over a day. */
export function defaultLimit(depositMicros: bigint, hourlyMicros: bigint): bigint {
  const [lowest, wanted, highest] = [depositMicros / 168n, 2n * hourlyMicros, depositMicros / 24n];
  if (wanted < lowest) return lowest;
  return wanted > highest ? highest : wanted;
}

/** The hourly limit to offer when the present one pauses a project. It leaves room for traffic. */
export function proposedLimit({ availableMicros, neededWalletLimitMicros = 0n, walletLimitMicros }: Funds): bigint {
  const candidates = [defaultLimit(availableMicros, 0n), 2n * neededWalletLimitMicros, 2n * (walletLimitMicros ?? 0n)];
  return candidates.reduce((highest, each) => (each > highest ? each : highest));
}

export const limitWarning = (hourlyMicros = 0n, limitMicros: bigint | null = null): string | undefined =>
  limitMicros !== null && hourlyMicros * 5n > limitMicros * 4n
    ? `The wallet's projects cost ${dollars(hourlyMicros)} per hour. A project is paused if they exceed its limit of ${dollars(limitMicros)}, which you can raise on the page Wallet.`
    : undefined;

function walletLimitCause({ walletLimitMicros, neededWalletLimitMicros = 0n }: Funds): string {
  if (!walletLimitMicros) return "its wallet has no hourly limit, so the zone may not charge it";
  return walletLimitMicros < neededWalletLimitMicros
    ? `its wallet's hourly limit is ${dollars(walletLimitMicros)}, and the wallet's projects need ${dollars(neededWalletLimitMicros)}`
    : `the wallet's projects and their traffic have cost more than its hourly limit of ${dollars(walletLimitMicros)}`;
}

/** Why the project is paused, or soon will be. */
function causeOf(account: Funds): string {
  const spendLimit = neededSpendLimit(account);
  if (spendLimit !== undefined)
    return `this month's spend limit is ${dollars(account.limitMicros ?? 0n)}, and it needs ${centsUp(spendLimit)}`;
  return exceedsWalletLimit(account) ? walletLimitCause(account) : "its funds are almost used up";
}

export function warningOf(account: Funds): string | undefined {
  const paused = `The project is paused, because ${causeOf(account)}. Its data is kept.`;
  const nearLimit = limitWarning(account.walletHourlyMicros, account.walletLimitMicros);
  return {
    Funded: nearLimit,
    NoFunds: "This project has no funds yet, so it cannot start anything.",
    FundsArrived: "The project can pay again, and resumes shortly.",
    FundsLow: nearLimit ?? "The project's funds or its spend limit last less than 7 days.",
    PausePending: `The project will be paused shortly, because ${causeOf(account)}.`,
    OutOfFunds: `The project is paused until it has ${centsUp(account.requiredMicros)}. Its data is kept.`,
    SpendLimitReached: paused,
    WalletLimitReached: paused,
    NoWalletLimit: paused,
  }[stateOf(account)];
}
