/** All nodes' logs as one, in the order of time. */

import type { TextFile } from '../files/contents';
import type { Input } from '../files/inputs';
import { LOG_LINES_MAX } from '../limits';
import { type Notice, notice } from '../problems';
import { alignLogs } from './align';
import { correctClocks } from './clocks';
import { type Log, type LogLine, parseLog } from './parse';

export interface MergedLog {
  /** Not masked yet. */
  readonly lines: LogLine[];
  /** How far the nodes' clocks are ahead of UTC, in ms. */
  readonly zone: number;
  /** How far each host's clock was ahead, in ms. `lines` are corrected by it. */
  readonly offsets: ReadonlyMap<string, number>;
  /** The paths of the files that could not be placed in time. */
  readonly unread: string[];
  readonly notices: Notice[];
}

const NEARLY_HALF_YEAR_MS = 180 * 24 * 3_600_000;

/** pacemaker.log adds details behind a bar, which the journal lacks. */
const withoutDetails = (text: string): string => text.split(' | ', 1)[0]?.trimEnd() ?? '';

export function mergeLogs(
  files: readonly TextFile[],
  inputs: readonly Input[],
  onProgress: (fraction: number) => void,
): MergedLog {
  const rows = files.map(({ text }) => text.split('\n'));
  const share = fairShare(rows.map(({ length }) => length));
  const dated = inputs[inputs.length >> 1]?.time || dateWithin(files);
  const parsed = files.map((file, at) => {
    onProgress(at / files.length);
    const own = rows[at] ?? [];
    // A file is written after its lines, so the year is the last one that fits.
    return parseLog(own, Math.max(0, own.length - share), file, dated ?? file.time - NEARLY_HALF_YEAR_MS);
  });
  const hasDates = inputs.length > 0 || parsed.some(({ kind }) => kind !== 'uptime');
  const logs = parsed.filter(({ kind, lines }) => lines.length > 0 && !(hasDates && kind === 'uptime'));
  const zone = alignLogs(logs, inputs);
  const offsets = correctClocks(logs, inputs);
  const notices = rows.some(({ length }) => length > share) ? [notice('logs-cut')] : [];
  if (logs.length > 0 && !hasDates) notices.push(notice('uptime'));
  if (logs.length > 0 && zone === null) notices.push(notice(inputs.length > 0 ? 'zone-unknown' : 'zone-unstated'));
  if (dated === null && logs.some(({ kind }) => kind === 'yearless')) notices.push(notice('year-unknown'));
  const shifts = [...offsets].map(([node, ms]) => `${node} ${ms > 0 ? '+' : ''}${Math.round(ms / 1000)} s`);
  if (shifts.length > 0) notices.push(notice('clocks-differ', shifts.join(', ')));
  return {
    lines: distinctLines(logs).sort((a, b) => a.time - b.time),
    zone: zone ?? 0,
    offsets,
    unread: files.filter((_, at) => !logs.includes(parsed[at] as Log)).map(({ path }) => path),
    notices,
  };
}

/** A time with its year that some line holds. */
function dateWithin(files: readonly TextFile[]): number | null {
  for (const { text } of files) {
    const unix = /(?:last-rc-change="?|last-failure-\S+ \S+ -> |shutdown\S+ \S+ -> )(1\d{9})\b/.exec(text)?.[1];
    if (unix) return Number(unix) * 1000;
    const [, year, month, day] = /\b(20\d\d)-(\d\d)-(\d\d)[T ]\d\d:\d\d:\d\d/.exec(text) ?? [];
    if (year) return Date.UTC(Number(year), Number(month) - 1, Number(day));
  }
  return null;
}

/** How many lines each log may have. What short logs don't need goes to the long ones. */
function fairShare(lengths: readonly number[]): number {
  let left = LOG_LINES_MAX;
  for (const [at, length] of lengths.toSorted((a, b) => a - b).entries()) {
    const share = Math.floor(left / (lengths.length - at));
    if (length > share) return share;
    left -= length;
  }
  return LOG_LINES_MAX;
}

/** A message that is in several files counts once, with its most precise time. One that a file repeats stays repeated. */
function distinctLines(logs: readonly Log[]): LogLine[] {
  const kept: LogLine[] = [];
  const known = new Map<string, LogLine[]>();
  const keyOf = ({ node, text, time }: LogLine, seconds = 0) =>
    `${Math.floor(time / 1000) + seconds} ${node} ${withoutDetails(text).replace(/\s+/g, ' ')}`;
  const ordered = logs.toSorted((a, b) => Number(b.isPrecise) - Number(a.isPrecise));
  for (const { lines, isPrecise, unlevelled } of ordered) {
    const matched = new Map<string, number>();
    const added: [key: string, line: LogLine][] = [];
    let reached = 0;
    for (const line of lines) {
      const keys = [keyOf(line), keyOf(line, -1)];
      const key = keys.find((each) => (known.get(each)?.length ?? 0) > (matched.get(each) ?? 0));
      if (key !== undefined) {
        const same = known.get(key)?.[matched.get(key) ?? 0] as LogLine;
        reached = same.time;
        if (line.daemon === 'corosync' && !unlevelled.has(line)) same.level = line.level;
        matched.set(key, (matched.get(key) ?? 0) + 1);
        continue;
      }
      // Within its second, a line stays behind the one that it followed in its file.
      if (!isPrecise && reached > line.time && reached < line.time + 1000) line.time = reached;
      added.push([keys[0] as string, line]);
    }
    for (const [key, line] of added) {
      kept.push(line);
      if (!known.get(key)?.push(line)) known.set(key, [line]);
    }
  }
  return kept;
}
