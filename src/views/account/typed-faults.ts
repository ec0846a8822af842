import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import { onlyLooks } from './fault-line';
import type { Sightings } from './sightings';
import type { Span } from './span';

/** A line is blamed for what happens within this time of its Enter. */
const EFFECT_MS = 2_000;
/** The same for a list of commands, whose last may begin much later. */
const LIST_EFFECT_MS = 30_000;
/** The token may have been on its way for this long when the network was cut. */
const TOKEN_SLACK_MS = 1_000;
/** These act in the instant in which they are typed. Any other line begins only as the one before it ends. */
const BUILTIN = /^\s*(kill|echo)\b/;

const mayAct = (line: HistoryEntry, time: Millis): boolean =>
  time - line.time <= (/;|&&/.test(line.facts.line ?? '') ? LIST_EFFECT_MS : EFFECT_MS);

/** Finds the typed lines behind a run's events. */
export class TypedLines {
  readonly #history: readonly HistoryEntry[];
  readonly #filterChanges: readonly Millis[];
  readonly #lines: HistoryEntry[] = [];
  /** By the id of each entry that a line has led to. */
  readonly #roots = new Map<number | null, HistoryEntry>();
  /** The lines that changed the cluster's configuration. What agents change in answer to a line doesn't count. */
  readonly settings = new Set<HistoryEntry>();

  constructor({ observation, filterChanges }: Sightings) {
    this.#history = observation.world.history;
    this.#filterChanges = filterChanges;

    for (const entry of this.#history) {
      const line = entry.kind === 'command.typed' ? entry : this.#roots.get(entry.cause);
      if (!line || entry.kind === 'pacemaker.transition') continue;
      this.#roots.set(entry.id, line);
      if (line === entry && !onlyLooks(line.facts.line ?? '')) this.#lines.push(line);
      if (entry.kind === 'pacemaker.configured') this.settings.add(line);
    }
  }

  /** The line that caused the first sign of an incident, if one did. */
  behind({ name, from, entry }: Span): HistoryEntry | undefined {
    if (name === 'down') return this.#actingAt(from);

    const root = this.#roots.get(entry?.id ?? null);
    if (name !== 'token') return root;

    const change = this.#filterChanges.find((time) => Math.abs(time - from) <= TOKEN_SLACK_MS);
    if (change !== undefined) return this.#actingAt(change);
    // The token's timer may have been set by the line that started the cluster.
    return root && mayAct(root, from) ? root : undefined;
  }

  /** Whether a line asked for what the cluster was doing at a time. */
  askedFor(time: Millis): boolean {
    const decision = this.#history.findLast(
      (entry) => entry.time <= time && (entry.kind === 'pacemaker.transition' || entry.kind === 'pacemaker.configured'),
    );
    return this.#roots.has(decision?.cause ?? null);
  }

  #actingAt(time: Millis): HistoryEntry | undefined {
    const effect = this.#history.find(
      (entry) => entry.time === time && entry.kind !== 'command.typed' && this.#roots.has(entry.id),
    );
    if (effect) return this.#roots.get(effect.id);

    const line = this.#lines.findLast(
      (each) => each.time < time || (each.time === time && BUILTIN.test(String(each.facts.line))),
    );
    return line && mayAct(line, time) ? line : undefined;
  }
}
