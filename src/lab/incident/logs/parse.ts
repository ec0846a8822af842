/** Reads one log file into lines with a time, a node, a daemon and a level. */

import { baseName, parentPath } from '../../../machine/files';
import { shortNode } from '../../why/sentence';
import type { TextFile } from '../files/contents';
import { LINE_LENGTH_MAX } from '../limits';
import type { Level } from './levels';
import { readStamp } from './stamp';

export interface LogLine {
  /** Unix ms. */
  time: number;
  /** Without its domain. */
  readonly node: string;
  readonly daemon: string;
  readonly level: Level;
  readonly text: string;
}

export interface Log {
  /** Until the log is aligned, and unless it states its `zone`, their times are those of the writer's clock. */
  readonly lines: LogLine[];
  /** How far the writer's clock is ahead of UTC, in ms. */
  zone: number | null;
  /** Its stamps have fractions of a second. */
  readonly isPrecise: boolean;
}

const LEVEL = '(emerg|alert|crit|err|error|warn|warning|notice|info|debug|trace)';
/** What follows the stamp. The groups are the node, the daemon, the level and the message. */
const LAYOUTS = [
  // pacemaker.log
  String.raw`(\S+) (\S+?) *\[\d+\] \(\S+\)\s+${LEVEL}: (.*)`,
  // corosync.log, and Pacemaker 1.1 in it
  String.raw`\[\d+\] (\S+) +([\w-]+?):? *${LEVEL}:? +(?:\w+:\s+)?(.*)`,
  String.raw`()()${LEVEL} +(\[.*)`,
  // syslog and the journal
  String.raw`(\S+) (\S+?)(?:\[\d+\])?: +(?:${LEVEL}: )?(.*)`,
].map((source) => new RegExp(`^${source}`, 's'));

function levelOf(stated: string | undefined, text: string): Level {
  const word = stated ?? /^(CRIT|ERROR|WARNING|DEBUG):/.exec(text)?.[1]?.toLowerCase() ?? 'notice';
  if (word === 'notice') return word;
  if (word.startsWith('warn')) return 'warning';
  return ['info', 'debug', 'trace'].includes(word) ? 'info' : 'error';
}

const HALF_YEAR_MS = 183 * 24 * 3600 * 1000;

/** A stamp without a year gets the one that puts it nearest to `near`, so a log may run through New Year. */
export function parseLog(rows: readonly string[], { path }: Pick<TextFile, 'path'>, near: number): Log {
  const year = new Date(near).getUTCFullYear();
  const folder = path.includes('/') ? baseName(parentPath(path)) : '';
  const lines: LogLine[] = [];
  let [zone, precise]: [number | null, number] = [null, 0];
  // The journal marks a boot without a stamp. It belongs to the line that follows.
  let boot: string | null = null;
  for (const whole of rows) {
    // A node that loses its power leaves zeros in its log.
    const row = whole.replace(/^\0+/, '').slice(0, LINE_LENGTH_MAX);
    const stamp = readStamp(row);
    const previous = lines.at(-1);
    if (!stamp) {
      if (/^-- (Boot|Reboot)\b/.test(row)) boot = row.trim();
      else if (previous && row.trim() !== '') lines.push({ ...previous, text: row.trim() });
      continue;
    }
    const distance = stamp.wallTime(year) - near;
    const wallTime = stamp.wallTime(Math.abs(distance) > HALF_YEAR_MS ? year - Math.sign(distance) : year);
    zone = stamp.zone ?? zone;
    if (stamp.hasFraction) precise++;
    let fields: RegExpExecArray | null = null;
    for (const layout of LAYOUTS) fields ??= layout.exec(stamp.rest);
    const [, node, daemon = '', level, text = stamp.rest] = fields ?? [];
    const origin = { time: wallTime - (zone ?? 0), node: shortNode(node || previous?.node || folder) };
    if (boot) lines.push({ ...origin, daemon: 'journal', level: 'notice', text: boot });
    boot = null;
    lines.push({
      ...origin,
      daemon: fields && daemon === '' ? 'corosync' : daemon,
      level: levelOf(level, text),
      text: text.trim(),
    });
  }
  return { lines, zone, isPrecise: precise > lines.length / 2 };
}
