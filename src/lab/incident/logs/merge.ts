/** All nodes' logs as one, in the order of time. */

import type { TextFile } from '../files/contents';
import type { Input } from '../files/inputs';
import { LOG_LINES_MAX } from '../limits';
import { type Notice, notice } from '../problems';
import { alignLogs } from './align';
import { type Log, type LogLine, parseLog } from './parse';

export interface MergedLog {
  /** Not masked yet. */
  readonly lines: LogLine[];
  /** How far the nodes' clocks are ahead of UTC, in ms. */
  readonly zone: number;
  readonly notices: Notice[];
}

/** pacemaker.log adds details behind a bar, which the journal lacks. */
export const withoutDetails = (text: string): string => text.split(' | ', 1)[0]?.trimEnd() ?? '';

export function mergeLogs(
  files: readonly TextFile[],
  inputs: readonly Input[],
  onProgress: (fraction: number) => void,
): MergedLog {
  const rows = files.map(({ text }) => text.split('\n'));
  const share = fairShare(rows.map(({ length }) => length));
  const near = inputs[inputs.length >> 1]?.time ?? 0;
  const logs = files.map((file, at) => {
    onProgress(at / files.length);
    return parseLog(rows[at]?.slice(-share) ?? [], file, near);
  });
  const zone = alignLogs(logs, inputs);
  const notices = rows.some(({ length }) => length > share) ? [notice('logs-cut')] : [];
  if (zone === null && logs.length > 0) notices.push(notice('zone-unknown'));
  return { lines: distinctLines(logs).sort((a, b) => a.time - b.time), zone: zone ?? 0, notices };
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
    `${Math.floor(time / 1000) + seconds} ${node} ${withoutDetails(text)}`;
  for (const { lines, isPrecise } of logs.toSorted((a, b) => Number(b.isPrecise) - Number(a.isPrecise))) {
    const matched = new Map<string, number>();
    const added: [key: string, line: LogLine][] = [];
    let reached = 0;
    for (const line of lines) {
      const keys = [keyOf(line), keyOf(line, -1)];
      const key = keys.find((each) => (known.get(each)?.length ?? 0) > (matched.get(each) ?? 0));
      if (key !== undefined) {
        reached = known.get(key)?.[matched.get(key) ?? 0]?.time ?? 0;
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
