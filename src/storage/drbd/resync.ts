import { schedule } from '../../kernel/events';
import { readQuantity } from '../../machine/quantity';
import { ioFailure, readRange, writeRange } from '../io';
import { compareGenerations, KIB, markSynchronized } from './metadata';
import {
  type Address,
  type Attached,
  addressOf,
  callHandler,
  drbdLog,
  isAttached,
  lowerOf,
  partnerOf,
  publish,
  type Side,
  sizeOf,
  timerOf,
} from './side';
import { diskState, isAsynchronous } from './states';

declare module '../../kernel/events' {
  interface EventMap {
    /** A DRBD resync or online verify has run for another `seconds`. */
    'drbd.progress': Address & { seconds: number };
  }
}

/** The resync rate in KiB/s that DRBD's rate controller reaches with the default buffers. */
const DEFAULT_RATE = 40 * KIB;
/** Limits the number of progress events, so that a slow resync does not need one every second. */
const PROGRESS_STEPS_MAX = 500;

/** Parses a rate such as `10M` into KiB/s. */
export const readRate = (text: string): number | undefined =>
  readQuantity(text, { units: { '': 1, k: 1, m: KIB, g: KIB ** 2 }, anyCase: true });

/**
 * Returns the resync rate in KiB/s from the target's options, since the target requests the blocks. resync-rate applies
 * only when the rate controller is off.
 */
function rateOf({ resource: { options } }: Side): number {
  return (
    readRate(options['c-plan-ahead'] === '0' ? (options['resync-rate'] ?? '250') : (options['c-max-rate'] ?? '')) ||
    DEFAULT_RATE
  );
}

/** Schedules the next progress step of a resync or online verify, if this node is its source. */
export function scheduleProgress(side: Side): void {
  const { sync } = side.connection;
  if (sync?.state !== 'SyncSource' && sync?.state !== 'VerifyS') return;
  const seconds = Math.min(60, Math.ceil(sync.total / sync.rate / PROGRESS_STEPS_MAX));
  schedule(
    side.world,
    Math.ceil(1000 * Math.min(seconds, sync.left / sync.rate)),
    'drbd.progress',
    { ...addressOf(side), seconds },
    timerOf(side, 'progress'),
  );
}

const initialProgress = (target: Side, total: number) => ({
  total,
  left: total,
  rate: rateOf(target),
  began: target.world.now,
});

/** Starts a resync. `least` is the minimum number of KiB to transfer, even if the bitmaps mark less. */
export function startResync(source: Attached, target: Attached, least = 0): void {
  const [from, to] = [source.resource.disk.meta, target.resource.disk.meta];
  const total = Math.min(from.size ?? 0, Math.max(least, from.outOfSync, to.outOfSync));
  if (total === from.size) for (const meta of [from, to]) delete meta.uncopied;
  Object.assign(from, { state: 'UpToDate', outOfSync: total });
  Object.assign(to, { state: 'Inconsistent', outOfSync: total });
  source.connection.sync = { state: 'SyncSource', ...initialProgress(target, total) };
  target.connection.sync = { state: 'SyncTarget', ...initialProgress(target, total) };
  callHandler(target, 'before-resync-target');
  publish(source);
  for (const side of [source, target])
    drbdLog(
      side,
      'device',
      `Began resync as ${side.connection.sync?.state} (will sync ${total} KB [${Math.ceil(total / 4)} bits set]).`,
    );
  scheduleProgress(source);
}

export function startVerify(source: Side, target: Side): void {
  source.connection.sync = { state: 'VerifyS', ...initialProgress(source, sizeOf(source)) };
  target.connection.sync = { state: 'VerifyT', ...initialProgress(source, sizeOf(source)) };
  drbdLog(source, 'device', 'Starting Online Verify from sector 0');
  scheduleProgress(source);
}

const wholeOf = (side: Side) => ({ start: 0, end: sizeOf(side) * KIB });

function copyData(source: Attached, target: Attached): void {
  writeRange(lowerOf(target), wholeOf(source), readRange(lowerOf(source), wholeOf(source)));
  markSynchronized(source.resource.disk.meta, target.resource.disk.meta);
}

/** Delivers the writes that protocol A confirmed while the peer was silent, if it answers again before the timeout. */
export function flushSendBuffer(source: Side): void {
  const target = isAsynchronous(source.resource) && !source.connection.sync ? partnerOf(source) : undefined;
  if (!isAttached(source) || !isAttached(target) || diskState(target.resource) !== 'UpToDate') return;
  if (compareGenerations(source.resource.disk.meta, target.resource.disk.meta) !== 'newer') return;
  copyData(source, target);
  publish(source);
}

/**
 * Finishes a resync by copying all data at once. That is safe because the target is Inconsistent, and therefore unread,
 * until then.
 */
function endResync(source: Attached, target: Attached): void {
  // With three replicas, another source may have given the target newer data first.
  if (compareGenerations(source.resource.disk.meta, target.resource.disk.meta) === 'older') return;
  copyData(source, target);
  callHandler(target, 'after-resync-target');
  callHandler(source, 'unfence-peer');
}

function endVerify(source: Attached, target: Attached): void {
  const [own = [], other = []] = [source, target].map((side) =>
    readRange(lowerOf(side), wholeOf(side)).map((extent) => JSON.stringify(extent)),
  );
  const blocks = Math.max(own.length, other.length) - own.filter((extent) => other.includes(extent)).length;
  for (const side of blocks > 0 ? [source, target] : []) {
    side.resource.disk.meta.outOfSync = 4 * blocks;
    drbdLog(side, 'device', `Online verify found ${blocks} 4k blocks out of sync!`);
    callHandler(side, 'out-of-sync');
  }
}

export function advanceSync(source: Side, seconds: number): void {
  const { sync } = source.connection;
  const target = partnerOf(source);
  if (!sync || sync.pausedBy || sync.state === 'SyncTarget' || !isAttached(source)) return;
  if (!isAttached(target) || ioFailure(lowerOf(source), 'read') || ioFailure(lowerOf(target), 'write')) {
    schedule(source.world, 5000, 'drbd.progress', { ...addressOf(source), seconds }, timerOf(source, 'progress'));
    return;
  }
  const isResync = sync.state === 'SyncSource';
  if (isResync && source.resource.disk.meta.state === 'Inconsistent') {
    // The source has itself become a resync target. It will resync this peer after receiving the newer data.
    for (const side of [source, target]) delete side.connection.sync;
    publish(source);
    return;
  }
  const done = Math.min(sync.left, sync.rate * seconds);
  const left = sync.left - done;
  source.resource.counters.read += done;
  if (isResync) {
    source.resource.counters.sent += done;
    target.resource.counters.received += done;
    target.resource.counters.written += done;
  }
  const took = Math.max(1, Math.round((source.world.now - sync.began) / 1000));
  for (const side of [source, target]) {
    if (isResync) side.resource.disk.meta.outOfSync = left;
    Object.assign(side.connection.sync ?? {}, { left, rate: rateOf(isResync ? target : source) });
    if (left > 0) continue;
    drbdLog(
      side,
      'device',
      `${isResync ? 'Resync' : 'Online verify'} done (total ${took} sec; paused 0 sec; ${Math.floor(sync.total / took)} K/sec)`,
    );
    delete side.connection.sync;
  }
  if (left === 0) (isResync ? endResync : endVerify)(source, target);
  publish(source);
  scheduleProgress(source);
}
