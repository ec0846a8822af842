/** The words for an account, shared by everything that shows one. */
import type { Downtime } from '../../../analysis/judge/downtime';
import type { PublicView } from '../../../engine/view';
import type { Language } from '../../../text/translated';
import type { Account, Outcome } from '../../../views/account/account-view';
import type { Millis } from '../../../world/time';
import { preciseDuration } from '../../shared/time-text';
import { accountMessages } from './account-messages';

/** How long after its end the headline and the caption still tell of a fault. */
const TOLD_MS = 300_000;

export const OUTCOME_TONES = {
  harmed: 'danger',
  down: 'warn',
  unprotected: 'bad',
  pending: 'warn',
  unknown: 'plain',
  recovered: 'good',
  unaffected: 'good',
} as const satisfies Record<Outcome, string>;

export const isRecent = ({ isSuperseded, to }: Account, now: Millis): boolean =>
  !isSuperseded && now - (to ?? now) <= TOLD_MS;

/** The account of the displayed moment, while it is news. */
export const recentAccount = ({ account, clock }: PublicView): Account | null =>
  account && isRecent(account, clock.now) ? account : null;

/** Whether orders were lost a short while ago, and no fault has come since. */
export function isLossRecent({ orders, account, clock }: PublicView): boolean {
  const since = Math.max(clock.now - TOLD_MS, account?.from ?? 0);
  return (
    orders?.orders.some(({ state, loss }) => state === 'lost' && loss !== undefined && loss.time >= since) ?? false
  );
}

/** The worst harm, or nothing. */
export function harmText({ harms }: Pick<Account, 'harms'>, language: Language): string {
  const [worst] = harms;
  if (!worst) return '';

  const alike = harms.filter(({ kind }) => kind === worst.kind);
  const count = alike.reduce((sum, harm) => sum + (harm.count ?? 0), 0);
  return accountMessages[language].harm[worst.kind](alike.map(({ subject }) => subject).join(', '), count || undefined);
}

export function outageText({ ms, isDown }: Downtime, down: Account['down'], language: Language): string {
  const t = accountMessages[language];
  const time = preciseDuration(ms, language);
  if (isDown) return t.stillDown(down.join(', '), time);
  return ms === 0 ? t.noOutage : t.back(time);
}
