/** Chooses the CIBs that become steps, and puts them in the order in which they came about. */

import { baseName } from '../../machine/files';
import { INPUTS_MAX } from '../limits';
import { readStamp } from '../logs/stamp';
import { type Notice, notice } from '../problems';
import type { TextFile } from './unpack';

export interface Input {
  readonly path: string;
  readonly text: string;
  /** Unix ms. The scheduler runs at this time. */
  readonly time: number;
  /** The name of the node that was the DC; '' if it names none. */
  readonly dc: string;
  /** A CIB that was saved by somebody, not by the scheduler. */
  readonly isSnapshot: boolean;
  readonly isDated: boolean;
  /** It records no time at all, so `time` is only that of the file's last copy, or of the pasting. */
  readonly isTimeless: boolean;
  readonly hasStatus: boolean;
  /** `admin_epoch`, `epoch` and `num_updates`. */
  readonly version: readonly number[];
}

/** A file that is so much newer than all it records may have been copied since. */
const COLLECTION_MS = 7 * 24 * 3_600_000;
const INPUT_NAME = /^pe-(?:input|warn|error)-(\d+)/;

/** `pe-input-6` for any path of that input. */
export const inputName = (path: string): string => INPUT_NAME.exec(baseName(path))?.[0] ?? baseName(path);

function inputOf({ path, text, time: changed, isFromArchive }: TextFile): Input {
  const root = /<cib\s[^>]*/.exec(text)?.[0] ?? '';
  const attribute = (name: string) => new RegExp(`\\s${name}=["']([^"']*)`).exec(root)?.[1] ?? '';
  const executed = plausible(Number(attribute('execution-date')) * 1000);
  const isSnapshot = executed === 0 && !INPUT_NAME.test(baseName(path));
  let recorded = 0;
  if (executed === 0)
    for (const [, seconds] of text.matchAll(/last-rc-change=["'](\d+)/g))
      recorded = Math.max(recorded, plausible(Number(seconds) * 1000));
  const written = readStamp(attribute('cib-last-written').replace(/^\w+ (.*) (\d{4})$/, '$1 '));
  const year = Number(attribute('cib-last-written').slice(-4));
  const writtenAt = written && year ? plausible(written.wallTime(year)) : 0;
  // An archive keeps the time at which the CIB was collected. A single file only has that of its last copy.
  const isCollectedThen = isFromArchive && changed - (Math.max(recorded, writtenAt) || changed) < COLLECTION_MS;
  const time = executed || (isCollectedThen ? Math.max(changed, recorded) : recorded || writtenAt || changed);
  const version = ['admin_epoch', 'epoch', 'num_updates'].map((name) => Number(attribute(name)) || 0);
  const isDated = executed > 0 || isCollectedThen;
  const isTimeless = !isDated && recorded === 0 && writtenAt === 0;
  const nodes = [...text.matchAll(/<node\s[^>]*/g)].map(([tag]) => tag);
  const dcTag = nodes.find((tag) => /\sid=["']([^"']*)/.exec(tag)?.[1] === attribute('dc-uuid'));
  const dc = /\suname=["']([^"']*)/.exec(dcTag ?? '')?.[1] ?? '';
  return { path, text, time, dc, isSnapshot, isDated, isTimeless, hasStatus: text.includes('<node_state'), version };
}

const plausible = (time: number) => (time > 0 && time < Date.UTC(9999, 0) ? time : 0);

const byVersion = (a: Input, b: Input, parts = 3): number =>
  a.version
    .slice(0, parts)
    .map((part, at) => part - (b.version[at] ?? 0))
    .find((difference) => difference !== 0) ?? 0;

const sequenceOf = ({ path }: Input) => Number(INPUT_NAME.exec(baseName(path))?.[1] ?? 0);

/** Sequence numbers wrap, and each node and series has its own, so they only break ties. */
const inOrder = (a: Input, b: Input): number => a.time - b.time || byVersion(a, b) || sequenceOf(a) - sequenceOf(b);

export function inputsOf(cibs: readonly TextFile[]): { inputs: Input[]; notices: Notice[] } {
  const distinct = [...new Map(cibs.toReversed().map((file) => [file.text, file])).values()].reverse();
  const all = distinct.map((file) => ({ ...inputOf(file), isCollected: file.isFromArchive }));
  const chosen = all.filter(({ isSnapshot, isCollected }) => !isSnapshot || !isCollected).sort(inOrder);
  // A report has every node's copy of the CIB. The newest one tells how the story ended.
  const [collected] = all
    .filter(({ isSnapshot, isCollected }) => isSnapshot && isCollected)
    .sort((a, b) => Number(b.hasStatus) - Number(a.hasStatus) || byVersion(b, a));
  const last = chosen.at(-1);
  if (collected && (!last || byVersion(collected, last, collected.hasStatus ? 3 : 2) > 0))
    chosen.push({ ...collected, time: Math.max(collected.time, last?.time ?? 0) });
  return { inputs: chosen.slice(-INPUTS_MAX), notices: chosen.length > INPUTS_MAX ? [notice('inputs-cut')] : [] };
}

/** What had to be assumed for the inputs that were read. */
export function assumptionsFor(inputs: readonly Input[]): Notice[] {
  const notices: Notice[] = [];
  const statusless = inputs.find(({ isSnapshot, hasStatus }) => isSnapshot && !hasStatus);
  if (statusless) notices.push(notice('no-status', baseName(statusless.path)));
  const undated = inputs.find(({ isDated, hasStatus }) => !isDated && hasStatus);
  if (undated) notices.push(notice('undated', baseName(undated.path)));
  return notices;
}
