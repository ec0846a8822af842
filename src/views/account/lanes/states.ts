/** What a machine was doing, by the history. */
import { matchesKind } from '../../../kernel/history-kinds';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import type { Bar, BarKind } from './lane-view';

interface Standing {
  readonly power: 'off' | 'crashed' | 'booting' | 'running';
  readonly isPaused: boolean;
  readonly isMember: boolean;
  readonly isQuorate: boolean;
  /** How Corosync ended, if the machine has kept running since. */
  readonly exit?: 'killed' | 'left';
}

const LEFT = { isMember: false, isQuorate: false } as const;

function exitOf({ how, signal }: HistoryEntry['facts']): Standing['exit'] {
  if (how === 'stopped' || signal === 'TERM') return 'left';

  return signal === undefined ? undefined : 'killed';
}

function after(standing: Standing, { kind, facts }: HistoryEntry): Standing {
  switch (kind) {
    case 'power.on':
      return { ...standing, power: 'booting', isPaused: false };
    case 'power.booted':
      return { ...standing, power: 'running', isPaused: false };
    case 'power.off':
      return { ...LEFT, power: 'off', isPaused: false };
    case 'power.crash':
      return { ...LEFT, power: 'crashed', isPaused: false };
    case 'power.paused':
    case 'power.resumed':
      return { ...standing, isPaused: kind === 'power.paused' };
    case 'membership.formed':
      return { ...standing, isMember: true };
    case 'quorum.gained':
    case 'quorum.lost':
      return { ...standing, isQuorate: kind === 'quorum.gained' };
    case 'corosync.ended':
      return { ...standing, ...LEFT, exit: exitOf(facts) };
    default:
      return standing;
  }
}

/** A quorate member has no bar, and neither has a machine that was never in a cluster. */
function kindOf({ power, isPaused, isMember, isQuorate, exit }: Standing, hasJoined: boolean): BarKind | null {
  if (isPaused) return 'paused';
  if (power !== 'running') return power;
  if (!isMember) return exit ?? (hasJoined ? 'outside' : null);

  return isQuorate ? null : 'inquorate';
}

/** A history may begin after the cluster has formed. Its first change, or else the end, tells how a machine began. */
function firstStanding(own: readonly HistoryEntry[], endsQuorate: boolean): Standing {
  const power = own.find(({ kind }) => matchesKind(kind, ['power.*']));
  const change = own.find(({ kind }) => matchesKind(kind, ['power.on', 'quorum.gained', 'quorum.lost']));
  const isQuorate = change ? change.kind === 'quorum.lost' : endsQuorate;

  return { power: power?.kind === 'power.on' ? 'off' : 'running', isPaused: false, isMember: isQuorate, isQuorate };
}

/** `own` are the entries of one machine. */
export function stateBars(own: readonly HistoryEntry[], start: Millis, end: Millis, endsQuorate: boolean): Bar[] {
  const bars: Bar[] = [];
  let standing = firstStanding(own, endsQuorate);
  let hasJoined = standing.isMember;
  let kind = kindOf(standing, hasJoined);
  let from = start;

  for (const entry of own) {
    standing = after(standing, entry);
    hasJoined ||= standing.isMember;
    const next = kindOf(standing, hasJoined);
    if (next === kind) continue;

    if (kind) bars.push({ kind, from, to: entry.time });
    kind = next;
    from = entry.time;
  }

  return kind ? [...bars, { kind, from, to: end, isOpen: true }] : bars;
}
