/** What is said under a cluster of the experiment. It depends on the view alone, not on the setup or the time. */
import type { PublicView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import type { Language } from '../../../text/translated';
import type { OrdersView } from '../../../views/orders/order-view';
import { homeMessages } from './messages';

interface Verdict {
  /** What has become of the orders. */
  readonly verdict: string;
  readonly tone: 'plain' | 'good' | 'bad';
}

export interface Caption extends Verdict {
  /** What the nodes are doing, or have done. */
  readonly cause: string;
}

export const isCut = ({ faults }: PublicView): boolean => faults.length > 0;

/** Whether a node has formed a membership without its peer. */
export const isNoticed = ({ machines }: PublicView): boolean =>
  Object.values(machines).some(({ cluster }) => cluster?.members.length === 1);

export function captionOf(view: PublicView, language: Language): Caption {
  const { orders } = view;
  if (!orders) throw new Error('the experiment has no customers');

  return { ...verdictOf(view, orders, language), cause: causeOf(view, orders, language) };
}

function verdictOf(view: PublicView, { copies, orders, costs }: OrdersView, language: Language): Verdict {
  const t = homeMessages[language].verdicts;
  if (costs.isWaiting) return { tone: 'plain', verdict: t.waiting };

  const confirmed = orders.filter(({ state }) => state !== 'waiting' && state !== 'unconfirmed');
  const readable = copies.filter(({ unreadable }) => !unreadable);
  const missing = readable.map(({ written }) => confirmed.filter(({ id }) => !written.includes(id)).length);
  const fewest = Math.min(...missing);
  const most = Math.max(...missing);

  if (fewest > 0) return { tone: 'bad', verdict: t.diverged(fewest, most) };
  if (most > 0) return { tone: 'plain', verdict: t.behind(most) };
  if (isNoticed(view)) return { tone: 'good', verdict: t.safe };
  return { tone: 'plain', verdict: t.mirrored(confirmed.length) };
}

function causeOf(view: PublicView, { costs }: OrdersView, language: Language): string {
  const t = homeMessages[language].causes;
  const hasFencing = Object.values(view.resources).some(({ isFenceDevice }) => isFenceDevice);
  if (!isCut(view)) return hasFencing ? t.canFence : t.cannotFence;

  const { shots } = view.mechanism;
  const hit = shots.find(({ target }) => entryOf(view.machines, target)?.power === 'off');
  if (hit) {
    const fenced = t.fenced(hit.by, hit.target);
    return costs.isWaiting || !costs.waitedMs ? fenced : `${fenced} ${t.waited(Math.round(costs.waitedMs / 1000))}`;
  }

  const [shot, rival] = shots.filter(({ state }) => state === 'pending');
  if (shot) return rival ? t.racing : t.fencing(shot.by, shot.target);

  // With fencing, a cluster doesn't take a silent node for dead.
  return isNoticed(view) && !hasFencing ? t.presumedDead : t.silent;
}
