import { type KindPattern, matchesKind } from '../../kernel/history-kinds';
import type { HistoryEntry } from '../../world/history';
import type { World } from '../../world/world';

const NOTABLE: readonly KindPattern[] = [
  'corosync.ended',
  'danger.*',
  'fault.*',
  'link.plugged',
  'link.unplugged',
  'membership.*',
  'pacemaker.dc',
  'pacemaker.fenced',
  'pacemaker.fencing',
  'power.*',
  'quorum.*',
  'resource.*',
  'ticket.*',
  'token.*',
];

/** Whether an event changes what the stage shows. Stepping stops at these. */
export const isNotableEvent = ({ kind }: HistoryEntry): boolean => matchesKind(kind, NOTABLE);

export const hasNotableEvent = (before: World, { history }: World): boolean =>
  history.slice(history.findLastIndex(({ id }) => id < before.sequence) + 1).some(isNotableEvent);
