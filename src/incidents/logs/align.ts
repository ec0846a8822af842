/** Finds the time zones of logs that don't state theirs, from events whose time is known otherwise. */

import { type Input, inputName } from '../files/inputs';
import type { Log, LogLine } from './parse';
import { SAVED_INPUT } from './wordings';

const QUARTER_MS = 15 * 60_000;
const ZONE_MAX_MS = 14 * 3_600_000;
/** How far two records of one event may lie apart, clocks that differ included. */
const TOLERANCE_MS = 120_000;

/** Messages that contain the Unix time at which they were logged. */
const OWN_TIME = /^Setting (?:last-failure-|shutdown)\S*\[.*-> (\d{10})\b|last-rc-change="?(\d{10})/;
/** Messages that all nodes log at the same moment, and only once. */
export const SHARED =
  /A new membership \(\S+\)|Diff: \+\+\+ \d+\.\d+\.\d+|^Operation '?\w+'? (?:targeting|of) .* for \S+|^Setting last-failure-\S+ \(unset\) -> \d+/;

/** Whether a line may tell a log's zone or how far its clock is off. */
export const tellsTime = ({ text }: LogLine): boolean => SHARED.test(text) || OWN_TIME.test(text);

const lengthOf = ({ counts }: Log) => [...counts.values()].reduce((sum, count) => sum + count, 0);

function commonest(values: readonly number[]): number | null {
  const counts = new Map<number, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0] ?? null;
}

/** The zone that most lines agree on. `timesOf` gives the true times that a line may have. */
function vote({ lines }: Log, timesOf: (line: LogLine) => readonly number[]): number | null {
  const zones = lines.flatMap((line) =>
    timesOf(line).flatMap((time) => {
      const zone = Math.round((line.time - time) / QUARTER_MS) * QUARTER_MS + 0;
      return Math.abs(zone) <= ZONE_MAX_MS && Math.abs(line.time - time - zone) <= TOLERANCE_MS ? [zone] : [];
    }),
  );
  return commonest(zones);
}

function ownTimeOf({ text }: LogLine): number[] {
  const own = OWN_TIME.exec(text);
  return own ? [Number(own[1] ?? own[2]) * 1000] : [];
}

function shift(log: Log, zone: number | null): void {
  if (zone === null) return;
  log.zone = zone;
  for (const line of log.lines) line.time -= zone;
}

/**
 * Turns the logs' times into Unix time. Returns the zone that most of them are in, or else `statusZone`, which a status
 * has stated. Null if nothing tells.
 */
export function alignLogs(
  logs: readonly Log[],
  inputs: readonly Input[],
  statusZone: number | null = null,
): number | null {
  const open = () => logs.filter(({ zone }) => zone === null);
  const executed = Map.groupBy(inputs, ({ path }) => inputName(path));
  const executionOf = ({ text }: LogLine) => {
    const saved = SAVED_INPUT.exec(text)?.[1];
    return saved ? (executed.get(inputName(saved)) ?? []).map(({ time }) => time) : [];
  };
  for (const log of open()) shift(log, vote(log, executionOf));
  // Only a last resort, as a node that joins logs old times again.
  if (open().length === logs.length) for (const log of logs) shift(log, vote(log, ownTimeOf));
  const aligned = logs.filter(({ zone }) => zone !== null);
  // Where nothing tells a zone, the other logs are still set by the longest.
  const isKnown = aligned.length > 0;
  if (!isKnown) aligned.push(...logs.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, 1));
  if (!isKnown && aligned[0]) shift(aligned[0], statusZone ?? 0);
  const shared = new Map<string, number[]>();
  for (const { lines } of aligned) {
    for (const { text, time } of lines) {
      const event = SHARED.exec(text)?.[0];
      if (event) shared.set(event, [time]);
    }
  }
  const usual = commonest(aligned.flatMap(({ zone }) => zone ?? []));
  for (const log of open()) {
    const sibling = aligned.find(({ lines }) => lines[0]?.node === log.lines[0]?.node);
    shift(log, vote(log, ({ text }) => shared.get(SHARED.exec(text)?.[0] ?? '') ?? []) ?? sibling?.zone ?? usual);
  }
  return isKnown ? commonest(logs.flatMap(({ zone }) => zone ?? [])) : statusZone;
}
