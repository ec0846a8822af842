/** Lines that never changed a fact in the student's world, but whose effects have to do with it. */

import { findNode } from '../../analysis/facts/clusters';
import { type Effect, factOf } from '../../lab/effects';
import { configuredLevelsFor } from '../../pacemaker/fencer/topology';
import type { Line } from '../work/line';
import { historyOf } from './history';
import type { Inquiry } from './inquiry';
import type { Origin } from './origin';

/** Terminals work at the same time, but their lines are replayed in turn. So a line may succeed only in the replay. */
export function onlyInReplay({ work }: Inquiry, wanted: Effect): Origin | undefined {
  const { subject, key, now, was } = wanted;
  const last = historyOf(work).changesOf(wanted).at(-1);
  const replayed = factOf(work.before(work.played.length), subject, key);
  // The cluster changes other facts by itself after the last line.
  const isSteady = /^(disk \/dev\/sd\w+|volume \S+ disks|package \S+|session .*)$/.test(key);

  if (!isSteady || now === was.now || last?.effect.now !== now || replayed.now !== now) return undefined;
  return { kind: 'ineffective', played: last.played, isMistake: true };
}

/** The student has given the device a level by a pattern or an attribute, but the node doesn't use that level. */
export function hiddenLevel({ model, world }: Inquiry, { subject, key }: Effect, step: Line): Origin | undefined {
  const found = key.startsWith('node fencing level ') && findNode(world, subject);
  const device = step.command.split(' ').at(-1) as string;
  if (!found || configuredLevelsFor(found.cluster.cib, found.node.name)?.flat().includes(device)) return undefined;

  const played = model.attempts.findLast(
    ({ line: { command }, hasEffect }) =>
      hasEffect && /level add .*(regexp|attrib)%/.test(command) && command.includes(device),
  );
  const thing = played?.line.command.match(/(regexp|attrib)%[^\s'"]*/)?.[0];
  return played && { kind: 'idle', played, thing, isMistake: true };
}

/** The cure only sends the student's edit to the other nodes. */
export function unsynced({ work }: Inquiry, wanted: Effect, step: Line): Origin | undefined {
  if (step.command !== 'pcs cluster sync') return undefined;

  const changes = historyOf(work).changesOf({ ...wanted, subject: step.machine });
  const edit = changes.findLast(({ effect: { now, boot = now, was } }) => boot !== (was.boot ?? was.now));
  return edit && { kind: 'elsewhere', played: edit.played, isMistake: false };
}
