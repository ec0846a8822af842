/** Corrects clocks that differ between nodes, by the events that several of them logged. */

import { shortNode } from '../../analysis/why/sentence';
import type { Input } from '../files/inputs';
import { SHARED } from './align';
import type { Log } from './parse';

/** Less may come from stamps of whole seconds and from the time that a message takes. */
const OFFSET_MIN_MS = 1_500;

/** When a host logged each shared event. One that it logged at several times tells nothing. */
function sharedTimes(lines: Log['lines']): Map<string, number> {
  const times = new Map<string, number>();
  for (const { text, time, blur } of lines) {
    const event = SHARED.exec(text)?.[0];
    if (!event) continue;
    const earlier = times.get(event) ?? time + blur / 2;
    times.set(event, Math.abs(earlier - time) < 2_000 ? earlier : Number.NaN);
  }
  return times;
}

/** Null unless most events agree, which they don't where a clock was set or a node hung. */
function offsetBetween(own: ReadonlyMap<string, number>, reference: ReadonlyMap<string, number>): number | null {
  const differences = [...own]
    .map(([event, time]) => time - (reference.get(event) ?? Number.NaN))
    .filter((difference) => !Number.isNaN(difference))
    .sort((a, b) => a - b);
  const median = differences[differences.length >> 1];
  if (median === undefined) return null;
  const agreeing = differences.filter((difference) => Math.abs(difference - median) <= OFFSET_MIN_MS);
  return agreeing.length > differences.length / 2 ? Math.round(median) : null;
}

/** Shifts the lines to the clock of the usual DC, else of the longest log. Returns how far each shifted host was ahead, in ms. */
export function correctClocks(logs: readonly Log[], inputs: readonly Input[]): Map<string, number> {
  const led = Map.groupBy(inputs, ({ dc }) => shortNode(dc));
  const weight = (host: string) => led.get(host)?.length ?? 0;
  const length = (host: string) => logs.reduce((sum, { counts }) => sum + (counts.get(host) ?? 0), 0);
  const hosts = [
    ...Map.groupBy(
      logs.flatMap(({ lines }) => lines.filter(({ text }) => SHARED.test(text))),
      ({ node }) => node,
    ),
  ]
    .sort(([a], [b]) => weight(b) - weight(a) || length(b) - length(a))
    .map(([host, lines]) => ({ host, times: sharedTimes(lines) }));
  const offsets = new Map<string, number>();
  const reference = new Map(hosts[0]?.times);
  for (const { host, times } of hosts.slice(1)) {
    const offset = offsetBetween(times, reference);
    if (offset === null) continue;
    const shift = Math.abs(offset) < OFFSET_MIN_MS ? 0 : offset;
    for (const [event, time] of times) if (!reference.has(event)) reference.set(event, time - shift);
    if (shift === 0) continue;
    offsets.set(host, shift);
    for (const { lines } of logs) for (const line of lines) if (line.node === host) line.time -= shift;
  }
  return offsets;
}
