/** The scheduler's inputs on the DC's disk, which crm_simulate replays when an incident is investigated. */

import { findGroup, findUser } from '../../machine/accounts';
import { bytesOf, textOf } from '../../machine/bytes';
import { packBzip2 } from '../../machine/bzip2/pack';
import { peekInode, readFileIfThere, removeFileIfThere } from '../../machine/files';
import { hasRoom, writeOrDrop } from '../../storage/full-disk';
import { LenientRegExp } from '../../text/regex/bounded-regexp';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { formatXml } from '../../xml/format';
import { withAttributes } from '../../xml/tree';
import { cibVersion } from '../cib/version';
import { logMessage } from '../journal';
import type { PacemakerMachine } from '../peers';
import { releaseOf } from '../release/profile';
import { unixMs } from '../time';
import { clusterOption } from './options';

export const INPUTS = '/var/lib/pacemaker/pengine';

export type Series = 'input' | 'warn' | 'error';

/** Defaults of `pe-SERIES-series-max`. -1 is no limit. */
const LENGTHS: Readonly<Record<Series, number>> = { input: 4000, warn: 5000, error: -1 };
/**
 * The size limit in bytes of each series of inputs. Older files are deleted, because they would enlarge every saved
 * world.
 */
const KEPT_BYTES: Readonly<Record<Series, number>> = { input: 96_000, warn: 40_000, error: 24_000 };

function logFullDisk(world: World, dc: PacemakerMachine, path: string): void {
  const reason = 'could not write compressed data: error reading or writing in the compressed file';
  logMessage(world, dc, 'schedulerd', 'warning', `Not compressing ${path}: ${reason}`);
  logMessage(world, dc, 'schedulerd', 'error', `flushing ${path}: No space left on device (28)`);
}

/** Saves an input, unless it equals the one before. Returns its path, or null if the series is switched off. */
export function saveInput(world: World, dc: PacemakerMachine, cib: Element, series: Series): string | null {
  const configured = Number.parseInt(clusterOption(cib, `pe-${series}-series-max`) ?? '', 10);
  const length = Number.isNaN(configured) ? LENGTHS[series] : configured;
  if (length === 0) return null;
  const counter = `${INPUTS}/pe-${series}.last`;
  const version = Object.values(cibVersion(cib)).join('.');
  const last = dc.pacemaker.inputs ?? { version: '', input: -1, warn: -1, error: -1 };
  const pathOf = (number: number) => `${INPUTS}/pe-${series}-${number}.bz2`;
  if (last.version === version && last[series] >= 0) return pathOf(last[series]);

  const stored = Number.parseInt(readFileIfThere(dc, counter) ?? '', 10) || 0;
  const number = length > 0 && stored >= length ? 0 : stored;
  dc.pacemaker.inputs = { ...last, version, [series]: number };
  if (world.discardsLogs || peekInode(dc, INPUTS)?.kind !== 'directory') return pathOf(number);
  const time = unixMs(world);
  const owner = { time, uid: findUser(dc, 'hacluster')?.uid ?? 0, gid: findGroup(dc, 'haclient')?.gid ?? 0 };
  const dated = withAttributes(cib, { 'execution-date': String(Math.floor(time / 1000)) });
  const packed = textOf(packBzip2(bytesOf(formatXml(dated, releaseOf(world).cib.xmlStyle))));
  if (!hasRoom(dc, pathOf(number), packed)) logFullDisk(world, dc, pathOf(number));
  writeOrDrop(dc, pathOf(number), packed, { ...owner, mode: 0o600 });
  writeOrDrop(dc, counter, String(number + 1), { ...owner, mode: 0o600 });
  removeOldInputs(dc, series, KEPT_BYTES[series], time);
  return pathOf(number);
}

/** Keeps the newest files of a series that fit into `bytes`, and always the very newest. */
export function removeOldInputs(machine: Machine, series: Series, bytes: number, time: number): void {
  const folder = peekInode(machine, INPUTS);
  if (folder?.kind !== 'directory') return;
  const name = new LenientRegExp(`^pe-${series}-(\\d+)\\.bz2$`);
  const files = Object.entries(folder.entries).flatMap(([entry, inode]) => {
    const number = name.exec(entry)?.[1];
    return number && inode.kind === 'file' ? [{ entry, number: Number(number), inode }] : [];
  });
  files.sort((a, b) => b.inode.mtime - a.inode.mtime || b.number - a.number);
  let total = 0;
  for (const [index, { entry, inode }] of files.entries()) {
    total += inode.content.length;
    if (index > 0 && total > bytes) removeFileIfThere(machine, `${INPUTS}/${entry}`, time);
  }
}
