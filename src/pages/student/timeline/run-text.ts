/** The words for one run of a repeated fault. */
import type { RunView } from '../../../engine/retry/retry-view';
import type { Language } from '../../../text/translated';
import { type Account, downtimeAt } from '../../../views/account/account-view';
import type { CostsView } from '../../../views/orders/order-view';
import { preciseDuration } from '../../shared/time-text';
import { accountMessages } from './account-messages';
import { harmText, OUTCOME_TONES, outageText } from './account-text';
import { retryMessages } from './retry-messages';

/** The cluster handled the fault, but "safe" would promise too much: some orders are not known to be on every copy. */
const hasExposedOrders = ({ account, costs }: RunView): boolean =>
  OUTCOME_TONES[account.outcome] === 'good' && costs !== undefined && costs.atRisk + costs.unknown > 0;

/** A copy that is only behind can catch up. Copies that have diverged can't, without losing one side's orders. */
const isCopyBehind = ({ atRisk }: CostsView, { harms }: Account): boolean => atRisk > 0 && harms.length === 0;

/** Whether the runs count their orders over different times, to the second that is shown. */
export function countsUnequally(one: RunView, other: RunView): boolean {
  const secondsOf = ({ account, end }: RunView) => Math.round((end - account.from) / 1000);
  return Boolean(one.costs && other.costs) && secondsOf(one) !== secondsOf(other);
}

export const runTone = (run: RunView) => (hasExposedOrders(run) ? 'warn' : OUTCOME_TONES[run.account.outcome]);

export function runHeadline(run: RunView, language: Language): string {
  const { harms, outcome } = run.account;
  const words = accountMessages[language];
  if (harms[0]?.kind === 'lost-writes') return words.dataLost;

  return hasExposedOrders(run) ? retryMessages[language].noLossSeen : words.outcome[outcome];
}

export function costsText(costs: CostsView, account: Account, language: Language): string {
  const t = retryMessages[language].costs;
  const { waitedMs, isWaiting, atRisk, lost, unknown } = costs;

  const wait = isWaiting ? t.waiting : t.waited(preciseDuration(waitedMs ?? 0, language, 0));
  const riskText = isCopyBehind(costs, account) ? t.unreplicated : t.atRisk;
  const counts = [t.lost(lost), atRisk > 0 && riskText(atRisk), unknown > 0 && t.unknown(unknown)];

  return `${wait} · ${counts.filter(Boolean).join(', ')}`;
}

export function factsText({ account, end, hasWritten, costs }: RunView, language: Language): string {
  const t = retryMessages[language];
  const { outcome, harms, fencings, down } = account;
  const downtime = downtimeAt(account, end);

  const facts = [
    harmText(account, language),
    ...fencings.map(({ target, state }) => accountMessages[language].fencing[state](target)),
    fencings.length === 0 && t.nobodyFenced,
    // Beside harm, a short outage would read as a merit. Customers also wait for a disk, so their wait replaces it.
    downtime && ((harms.length === 0 && !costs) || downtime.isDown) && outageText(downtime, down, language),
    !costs && hasWritten && OUTCOME_TONES[outcome] === 'good' && t.noWriteLost,
    costs && isCopyBehind(costs, account) && t.copyBehind,
    // Each run lasts until its cluster is at rest, so their counts cover different times.
    costs && t.costs.confirmed(costs.confirmed, preciseDuration(end - account.from, language, 0)),
  ];
  return facts.filter(Boolean).join(' · ');
}
