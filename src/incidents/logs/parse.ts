/** Reads one log file into lines with a time, a node, a daemon and a level. */

import { shortNode } from '../../analysis/why/sentence';
import { baseName, parentPath } from '../../machine/files';
import type { TextFile } from '../files/contents';
import { LINE_LENGTH_MAX } from '../limits';
import type { Level } from './levels';
import { readStamp, type Stamp } from './stamp';

export interface LogLine {
  /** Unix ms. */
  time: number;
  /** Without its domain. */
  readonly node: string;
  readonly daemon: string;
  level: Level;
  readonly text: string;
  /** Where it stands: the file's path, and the line's number from 1. */
  readonly file: string;
  readonly line: number;
  /** How much later than `time` it may have been written, in ms. */
  readonly blur: number;
}

export interface Log {
  /** Until the log is aligned, and unless it states its `zone`, their times are those of the writer's clock. */
  readonly lines: LogLine[];
  /** How far the writer's clock is ahead of UTC, in ms. */
  zone: number | null;
  /** Its stamps have fractions of a second. */
  readonly isPrecise: boolean;
  /** That of its last stamp; null if it has none. */
  readonly kind: Stamp['kind'] | null;
  /** Corosync's lines in syslog and the journal, which state no level. */
  readonly unlevelled: Set<LogLine>;
}

const LEVEL = '(emerg|alert|crit|err|error|warn|warning|notice|info|debug|trace)';
/** What follows the stamp. The groups are the node, the daemon, the level and the message. */
const LAYOUTS = [
  // pacemaker.log
  String.raw`(\S+) (\S+?) *\[\d+\] \([^)]+\)\s+${LEVEL}: (.*)`,
  // corosync.log, and Pacemaker 1.1 in it
  String.raw`\[\d+\] (\S+) +([\w-]+?):? *${LEVEL}:? +(?:\w+:\s+)?(.*)`,
  String.raw`()()${LEVEL} +(\[.*)`,
  // syslog and the journal, without and with the host
  String.raw`()([^\s:[]+)(?:\[\d+\])?: +(?:${LEVEL}: )?(.*)`,
  String.raw`(\S+) (\S+?)(?:\[\d+\])?: +(?:${LEVEL}: )?(.*)`,
].map((source) => new RegExp(`^${source}`, 's'));

function levelOf(stated: string | undefined, text: string): Level {
  const word = stated ?? /^(CRIT|ERROR|WARNING|DEBUG):/.exec(text)?.[1]?.toLowerCase() ?? 'notice';
  if (word === 'notice') return word;
  if (word.startsWith('warn')) return 'warning';
  return ['info', 'debug', 'trace'].includes(word) ? 'info' : 'error';
}

const HALF_YEAR_MS = 183 * 24 * 3600 * 1000;

/** A log that names no host is told from the others by the controller's lines about its own node, or by its path. */
function writerOf(rows: readonly string[], path: string): string {
  const own =
    /(?:Requesting local execution|Result) of \S+ operation for \S+ on ([^\s:]+)|Initiating .* locally on (\S+)/;
  for (const row of rows) {
    const found = own.exec(row);
    if (found) return shortNode(found[1] ?? found[2] ?? '');
  }
  const named = /[a-z][a-z-]*\d+(?=(?:[._-][a-z]+)*$)/i.exec(baseName(path))?.[0];
  return named ?? shortNode(baseName(path.includes('/') ? parentPath(path) : path));
}

/**
 * Reads the rows from index `first` on. A stamp without a year gets the one that puts it nearest to `near`, so a log may run
 * through New Year.
 */
export function parseLog(rows: readonly string[], first: number, { path }: Pick<TextFile, 'path'>, near: number): Log {
  const year = new Date(near).getUTCFullYear();
  const lines: LogLine[] = [];
  const unlevelled = new Set<LogLine>();
  let [zone, precise]: [number | null, number] = [null, 0];
  let kind: Log['kind'] = null;
  // The journal marks a boot without a stamp. It belongs to the line that follows.
  let boot: string | null = null;
  for (let at = first; at < rows.length; at++) {
    // A node that loses its power leaves zeros in its log.
    const row = (rows[at] as string).replace(/^\0+/, '').slice(0, LINE_LENGTH_MAX);
    const stamp = readStamp(row);
    const previous = lines.at(-1);
    if (!stamp) {
      if (/^-- (Boot|Reboot)\b/.test(row)) boot = row.trim();
      else if (previous && row.trim() !== '') lines.push({ ...previous, text: row.trim(), line: at + 1 });
      continue;
    }
    const distance = stamp.wallTime(year) - near;
    const wallTime = stamp.wallTime(Math.abs(distance) > HALF_YEAR_MS ? year - Math.sign(distance) : year);
    zone = stamp.zone ?? zone;
    kind = stamp.kind;
    if (stamp.hasFraction) precise++;
    let fields: RegExpExecArray | null = null;
    for (const layout of LAYOUTS) fields ??= layout.exec(stamp.rest);
    const [, host, daemon = '', level, text = stamp.rest] = fields ?? [];
    const line: LogLine = {
      time: wallTime - (zone ?? 0),
      node: host ? shortNode(host) : (previous?.node ?? writerOf(rows, path)),
      daemon: fields && daemon === '' ? 'corosync' : daemon,
      level: levelOf(level, text),
      text: text.trim(),
      file: path,
      line: at + 1,
      blur: stamp.hasFraction ? 0 : 999,
    };
    if (boot) lines.push({ ...line, daemon: 'journal', level: 'notice', text: boot, line: at });
    boot = null;
    if (!level && daemon === 'corosync') unlevelled.add(line);
    lines.push(line);
  }
  return { lines, zone, isPrecise: precise > lines.length / 2, kind, unlevelled };
}
