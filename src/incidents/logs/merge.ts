/** All nodes' logs as one, in the order of time. */

import { between, byTime } from '../evidence/source';
import type { Input } from '../files/inputs';
import { LOG_LINES_MAX } from '../limits';
import { type Notice, notice } from '../problems';
import { alignLogs, tellsTime } from './align';
import { correctClocks } from './clocks';
import { controllerSpans, routineIn, type Span } from './coverage';
import { looksImportant } from './importance';
import { type LogFile, piecesOf, rowCount } from './log-file';
import { type Log, type LogLine, parseLog } from './parse';
import { readDate } from './stamp';
import { statementIn } from './wordings';
import { writerOf } from './writer';

export interface MergedLog {
  /** Not masked yet. Of long logs, only those that the account needs. */
  readonly lines: LogLine[];
  /** Reads long logs once more. */
  allLines(): LogLine[];
  /** How far the nodes' clocks are ahead of UTC, in ms. */
  readonly zone: number;
  /** How far each host's clock was ahead, in ms. `lines` are corrected by it. */
  readonly offsets: ReadonlyMap<string, number>;
  readonly controllerSpans: ReadonlyMap<string, Span>;
  /** The paths of the files that could not be placed in time. */
  readonly unread: string[];
  readonly notices: Notice[];
}

const INDEXED_SECONDS_MAX = 16;
const NEARLY_HALF_YEAR_MS = 180 * 24 * 3_600_000;

/** pacemaker.log adds details behind a bar, which the journal lacks. */
const withoutDetails = (text: string): string => text.split(' | ', 1)[0]?.trimEnd() ?? '';

/** Up to so many rows, keeping all costs less than reading them twice. */
const KEPT_ROWS_MAX = 50_000;

/** Returns a test for the lines that an account may rest on. One routine line of each kind is enough. */
function evidenceTest(): (line: LogLine) => boolean {
  const routines = new Set<string>();
  return (line) => {
    if (line.level === 'error' || line.level === 'warning' || tellsTime(line) || statementIn(line)) return true;
    if (looksImportant(line)) return true;
    const { size } = routines;
    const routine = routineIn(line);
    return routine >= 0 && routines.add(`${line.node} ${routine}`).size > size;
  };
}

/** What a status that is given with the logs tells of their year and their zone, if nothing else does. */
interface StatusClock {
  readonly time?: number | undefined;
  readonly zone?: number | undefined;
}

export function mergeLogs(
  files: readonly LogFile[],
  inputs: readonly Input[],
  onProgress: (fraction: number) => void,
  status: StatusClock = {},
  keptRows = KEPT_ROWS_MAX,
): MergedLog {
  const rows = files.map(rowCount);
  const share = fairShare(rows);
  const keepsAll = rows.reduce((sum, count) => sum + count, 0) <= keptRows;
  const timed = inputs.filter(({ isTimeless }) => !isTimeless);
  const dated = timed[timed.length >> 1]?.time || dateWithin(files) || (status.time ?? null);
  const byFile = files.map((file, at) => {
    onProgress(at / files.length);
    return parseLog(file, {
      skipped: (rows[at] ?? 0) - share,
      // A file is written after its lines, so the year is the last one that fits.
      near: dated ?? file.time - NEARLY_HALF_YEAR_MS,
      writer: () => writerOf(file, files),
      isNeeded: keepsAll ? () => true : evidenceTest(),
    });
  });
  const parsed = byFile.flat();
  const hasDates = inputs.length > 0 || parsed.some(({ kind }) => kind !== 'uptime');
  const logs = parsed.filter(({ kind, lines }) => lines.length > 0 && !(hasDates && kind === 'uptime'));
  const zone = alignLogs(logs, inputs, status.zone);
  const offsets = correctClocks(logs, inputs);
  const notices = rows.some((count) => count > share) ? [notice('logs-cut')] : [];
  if (logs.length > 0 && !hasDates) notices.push(notice('uptime'));
  if (logs.length > 0 && zone === null) notices.push(notice(inputs.length > 0 ? 'zone-unknown' : 'zone-unstated'));
  if (dated === null && logs.some(({ kind }) => kind === 'yearless')) notices.push(notice('year-unknown'));
  const shifts = [...offsets].map(([node, ms]) => `${node} ${ms > 0 ? '+' : ''}${Math.round(ms / 1000)} s`);
  if (shifts.length > 0) notices.push(notice('clocks-differ', shifts.join(', ')));
  const lines = distinctLines(logs);
  return {
    lines,
    allLines: () => (keepsAll ? lines : mergeLogs(files, inputs, () => {}, status, Number.POSITIVE_INFINITY).lines),
    zone: zone ?? 0,
    offsets,
    controllerSpans: controllerSpans(logs),
    unread: files.filter((_, at) => !byFile[at]?.some((log) => logs.includes(log))).map(({ path }) => path),
    notices,
  };
}

/** A time with its year that some line holds. */
function dateWithin(files: readonly LogFile[]): number | null {
  for (const text of piecesOf(...files)) {
    const unix = /(?:last-rc-change="?|last-failure-\S+ \S+ -> |shutdown\S+ \S+ -> )(1\d{9})\b/.exec(text)?.[1];
    if (unix) return Number(unix) * 1000;
    const recorded = / was recorded for .* at (\w{3} +\d+ [\d:]{8} 20\d\d)/.exec(text)?.[1];
    const recordedAt = recorded && readDate(recorded);
    if (recordedAt) return recordedAt;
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
  let kept: LogLine[] = [];
  const messageOf = ({ node, text }: LogLine) => `${node} ${withoutDetails(text).replace(/\s+/g, ' ')}`;
  for (const { lines, isPrecise, unlevelled } of logs.toSorted((a, b) => Number(b.isPrecise) - Number(a.isPrecise))) {
    if (kept.length === 0) {
      kept = lines.toSorted(byTime);
      continue;
    }
    const matched = new Set<LogLine>();
    // Only the seconds at hand are indexed. An index of all lines would be larger than the lines.
    const seconds = new Map<number, Map<string, LogLine[]>>();
    const take = (line: LogLine, second: number) => {
      if (seconds.size > INDEXED_SECONDS_MAX) seconds.clear();
      const unmatched = () => between(kept, second * 1000, second * 1000 + 999).filter((each) => !matched.has(each));
      const messages = seconds.get(second) ?? Map.groupBy(unmatched().reverse(), messageOf);
      seconds.set(second, messages);
      return messages.size > 0 ? messages.get(messageOf(line))?.pop() : undefined;
    };
    let reached = 0;
    const added = lines.filter((line) => {
      const second = Math.floor(line.time / 1000);
      const same = take(line, second) ?? take(line, second - 1);
      if (same) {
        matched.add(same);
        reached = same.time;
        if (line.daemon === 'corosync' && !unlevelled.has(line)) same.level = line.level;
      }
      // Within its second, a line stays behind the one that it followed in its file.
      else if (!isPrecise && reached > line.time && reached < line.time + 1000) line.time = reached;
      return !same;
    });
    kept = kept.concat(added).sort(byTime);
  }
  return kept;
}
