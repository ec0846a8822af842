import { entryOf } from '../../kernel/records';
import { compareGenerations, showGenerations } from './metadata';
import { optionRefusal } from './peer-options';
import { ALERT, type Attached, callHandler, drbdLog, isAttached, isOpen, type Side } from './side';
import { allowsTwoPrimaries } from './states';

export const SPLIT_BRAIN = 'Split-Brain detected but unresolved, dropping connection!';
export const TOO_SMALL = "The peer's disk size is too small!";

const isPrimary = ({ resource }: Side) => resource.role === 'Primary';
const metaOf = ({ resource }: Attached) => resource.disk.meta;
const only = (sides: readonly Attached[]) => (sides.length === 1 ? sides[0] : undefined);

/** Chooses the node that discards its changes after a split brain, according to the after-sb-* options. */
function victimByPolicy(sides: readonly [Attached, Attached]): Attached | undefined {
  const { options } = sides[0].resource;
  const least = (measure: (side: Attached) => number) => sides.toSorted((a, b) => measure(a) - measure(b))[0];
  const parting = (side: Attached) => metaOf(side).base?.time ?? 0;
  const victims: Record<string, Attached | undefined> = {
    'discard-zero-changes': sides.find((side) => metaOf(side).outOfSync === 0),
    'discard-least-changes': least((side) => metaOf(side).outOfSync),
    'discard-older-primary': least(parting),
    'discard-younger-primary': least((side) => -parting(side)),
  };
  const victim = entryOf(victims, options['after-sb-0pri'] ?? '');
  if (!sides.some(isPrimary)) return victim;
  const secondary = sides.find((side) => !isPrimary(side));
  const policy = options['after-sb-1pri'];
  return policy === 'discard-secondary' || (policy === 'consensus' && victim === secondary) ? secondary : undefined;
}

function resolveSplitBrain(sides: readonly [Attached, Attached]): Attached | undefined {
  const automatic = victimByPolicy(sides);
  const victim = automatic ?? only(sides.filter(({ connection }) => connection.link?.discardsData));
  const how = automatic ? `${sides.filter(isPrimary).length} primaries, automatically` : 'manually';
  for (const side of sides) {
    callHandler(side, 'initial-split-brain');
    if (victim)
      drbdLog(
        side,
        'device',
        `Split-Brain detected, ${how} solved. Sync from ${side === victim ? 'peer' : 'this'} node`,
        ALERT,
      );
  }
  return victim;
}

/** The result of a successful DRBD handshake. */
export interface Terms {
  /** The agreed device size in KiB. */
  readonly size?: number;
  readonly resync?: { readonly source: Attached; readonly target: Attached; readonly isFull: boolean };
}

function compareDisks(a: Attached, b: Attached): Terms | string {
  const sides = [a, b] as const;
  for (const side of sides) {
    const told = (each: Attached) => `${showGenerations(metaOf(each))} bits:${Math.ceil(metaOf(each).outOfSync / 4)}`;
    for (const line of ['drbd_sync_handshake:', `self ${told(side)}`, `peer ${told(side === a ? b : a)}`])
      drbdLog(side, 'device', line);
  }
  const size = Math.min(a.resource.disk.room, b.resource.disk.room);
  const wouldShrink = ({ resource: { disk } }: Attached) =>
    disk.meta.state !== 'Inconsistent' && (disk.meta.size ?? disk.room) > size;
  if (sides.some(wouldShrink)) return TOO_SMALL;
  const relation = compareGenerations(metaOf(a), metaOf(b));
  if (relation === 'unrelated') return 'Unrelated data, aborting!';
  // Blocks that online verify marked as out of sync are resynced at the next connect.
  const isMarked = metaOf(a).state !== 'Inconsistent' && metaOf(a).outOfSync > 0;
  const target =
    relation === 'split'
      ? resolveSplitBrain(sides)
      : { newer: b, older: a, same: sides.find((side) => isMarked && !isPrimary(side)) }[relation];
  if (!target) return relation === 'split' ? SPLIT_BRAIN : { size };
  if ((isPrimary(target) || isOpen(target)) && metaOf(target).state !== 'Inconsistent')
    return 'I shall become SyncTarget, but I am primary!';
  const source = target === a ? b : a;
  return { size, resync: { source, target, isFull: metaOf(source).history.includes(metaOf(target).current) } };
}

/**
 * Negotiates between two DRBD peers when they connect or one attaches a disk. Returns an error message if they are
 * incompatible.
 */
export function negotiate(a: Side, b: Side): Terms | string {
  const refusal =
    optionRefusal(a.resource.options, b.resource.options) ?? optionRefusal(b.resource.options, a.resource.options);
  if (refusal) return refusal;
  const terms = isAttached(a) && isAttached(b) ? compareDisks(a, b) : {};
  if (typeof terms === 'string') return terms;
  for (const [{ resource }, other] of [
    [a, b],
    [b, a],
  ] as const) {
    const isOther = isAttached(other) && resource.exposed && resource.exposed !== metaOf(other).current;
    if (!resource.disk && isOther) return `Can only connect to data with current UUID=${resource.exposed}`;
  }
  return isPrimary(a) && isPrimary(b) && !allowsTwoPrimaries(a.resource)
    ? 'State change failed: Multiple primaries not allowed by config'
    : terms;
}
