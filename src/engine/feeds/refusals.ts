import { deepEqual } from 'fast-equals';
import type { daemonAttemptsOf } from '../../analysis/refusals/daemon-attempts';
import { entryOf } from '../../kernel/records';
import type { Runtime } from '../../kernel/runtime';
import { type Attempt, hopOf, trace } from '../../kernel/trace';
import { agentParameters } from '../../pacemaker/fencer/runs';
import { familyLoader } from '../../simulation/families';
import type { refusalViewOf } from '../../views/refusal-text';
import type { RefusalView } from '../../views/refusal-view';
import type { HistoryEntry } from '../../world/history';
import type { Machine } from '../../world/machine';
import type { Refusal } from '../../world/refusal';
import type { World } from '../../world/world';
import { hasMovedOn } from './moved-on';

const SHOWN_MAX = 4;
const KEPT_MAX = 24;

interface Made {
  readonly attempt: Attempt;
  readonly from: string;
  readonly isTyped: boolean;
  /** The typed line. */
  readonly line?: HistoryEntry;
}

interface Announced extends Made {
  /** The world in which it was made. */
  readonly world: World;
  /** The history entry of the typed line or the fencing. */
  readonly cause: number;
  /** Where it stopped in that world, once it has been traced. */
  original?: Refusal;
}

type Refused = Made & { readonly refusal: Refusal };

/** A new command replaces the earlier ones of its kind, so that a mistyped name doesn't outlive its correction. */
function replaces(next: Announced, { attempt, from, cause, isTyped }: Announced): boolean {
  if (next.attempt.kind !== attempt.kind || next.isTyped !== isTyped) return false;
  const isSameTarget = next.attempt.target === attempt.target;
  if (!isTyped) return isSameTarget;
  return next.from === from && (next.cause !== cause || (isSameTarget && next.attempt.path === attempt.path));
}

/** A fence agent's attempt has the parameters that its device had at the time. So has a test of that device by hand. */
function fenceParameters({ machines }: World, { from, attempt, isTyped }: Announced): string {
  const devices = Object.values(entryOf(machines, from)?.pacemaker?.fencer?.devices ?? {});
  const all = devices.map(({ parameters }) => parameters);
  return JSON.stringify(all.filter((parameters) => !isTyped || Object.values(parameters).includes(attempt.target)));
}

/** An agent that is already running goes on with the parameters that it began with. */
function hasOutdatedRun({ machines }: World, from: string): boolean {
  const { runs = [], devices } = entryOf(machines, from)?.pacemaker?.fencer ?? {};
  return runs.some(({ task, device: id, parameters }) => {
    if (task.kind !== 'fence') return false;
    const device = entryOf(devices, id);
    return !device || !deepEqual(agentParameters(device, task.target), parameters);
  });
}

const hasFailingDaemon = ({ iscsi, pacemaker }: Machine) =>
  iscsi?.sessions.some(({ wire }) => !wire) || pacemaker?.fencing.some(({ state }) => state === 'failed');

/**
 * Keeps the attempts of typed commands and of fencing, outside the world. Each is repeated in a copy whenever the world
 * has changed, and is shown for as long as it stops where it first did.
 */
export class Refusals {
  readonly #changed: () => void;
  readonly #onError: (error: unknown) => void;
  /** Newest first. */
  #announced: Announced[] = [];
  #views: readonly RefusalView[] = [];
  #viewsFrom: readonly unknown[] = [];
  /** Loaded with the first refusal. */
  #describe: typeof refusalViewOf | undefined;
  #daemonAttemptsOf: typeof daemonAttemptsOf | undefined;
  #isLoading = false;
  #hasFailed = false;

  /** `changed` is called when the same world now yields a fuller view. */
  constructor(changed: () => void, onError: (error: unknown) => void) {
    this.#changed = changed;
    this.#onError = onError;
  }

  /** Starts over with another simulation. */
  watch(runtime: Runtime): void {
    this.#announced = [];
    this.#viewsFrom = [];
    this.#hasFailed = false;
    runtime.onAttempt = (attempt, from, cause) => {
      if (cause !== null) this.#add(runtime.world, attempt, from, cause);
    };
  }

  /** The user's own attempts come first. */
  viewsOf(world: World): readonly RefusalView[] {
    const lastLine = this.#announced.length > 0 && world.history.findLast(({ kind }) => kind === 'command.typed');
    const from = [world.machines, world.networks, world.faults, world.rack, lastLine];
    if (from.every((part, at) => part === this.#viewsFrom[at])) return this.#views;
    if (this.#hasFailed || familyLoader.missing(world)) return [];

    this.#viewsFrom = from;
    this.#views = [];
    try {
      this.#views = this.#described(world, [...this.#stillRefused(world), ...this.#refusedDaemons(world)]);
    } catch (error) {
      // The rest of the view must go on, and the error would come again with every change.
      this.#hasFailed = true;
      this.#onError(error);
    }
    return this.#views;
  }

  #add(world: World, made: Attempt, from: string, cause: number): void {
    const entry = world.history.findLast(({ id }) => id === cause);
    if (entry?.kind !== 'command.typed' && entry?.kind !== 'pacemaker.fencing') return;

    const isTyped = entry.kind === 'command.typed';
    const kind = entry.facts.action === 'on' ? 'unfencing' : 'fencing';
    const isOwnTarget = entryOf(world.machines, from)?.pacemaker?.nodeName === entry.facts.node;
    // A node tries to fence itself only after its peers have failed, and their refusal is the one that matters.
    if (!isTyped && kind === 'fencing' && isOwnTarget) return;
    if (!isTyped && hasOutdatedRun(world, from)) return;

    const attempt: Attempt = isTyped ? made : { ...made, kind, target: String(entry.facts.node) };
    const next = { attempt, from, world, cause, isTyped, ...(isTyped && { line: entry }) };
    this.#announced = [next, ...this.#announced.filter((each) => !replaces(next, each))]
      .sort((a, b) => Number(b.isTyped) - Number(a.isTyped))
      .slice(0, KEPT_MAX);
    this.#viewsFrom = [];
  }

  /** Forgets the attempts that succeeded, or whose hop has been repaired. */
  #stillRefused(world: World): Refused[] {
    const refused = this.#announced.flatMap((announced) => {
      const { attempt, from } = announced;
      if (fenceParameters(announced.world, announced) !== fenceParameters(world, announced)) return [];

      const original = announced.original ?? trace(announced.world, from, attempt);
      const refusal = original && trace(world, from, attempt);
      if (!original || !refusal || hopOf(refusal.stop) !== hopOf(original.stop)) return [];
      return refusal.stop.machine === original.stop.machine ? { ...announced, original, refusal } : [];
    });
    this.#announced = refused;
    return refused;
  }

  #refusedDaemons(world: World): Refused[] {
    const machines = Object.values(world.machines).filter(hasFailingDaemon);
    if (machines.length > 0 && !this.#daemonAttemptsOf)
      void this.#load(async () => {
        this.#daemonAttemptsOf = (await import('../../analysis/refusals/daemon-attempts')).daemonAttemptsOf;
      });

    return machines.flatMap((machine) =>
      (this.#daemonAttemptsOf?.(machine) ?? []).flatMap((attempt) => {
        const refusal = trace(world, machine.name, attempt);
        return refusal ? { attempt, from: machine.name, isTyped: false, refusal } : [];
      }),
    );
  }

  #described(world: World, refused: readonly Refused[]): RefusalView[] {
    if (refused.length > 0 && !this.#describe)
      void this.#load(async () => {
        this.#describe = (await import('../../views/refusal-text')).refusalViewOf;
      });

    return refused
      .flatMap(({ from, attempt, refusal, isTyped, line }) => {
        const view = this.#describe?.(world, from, attempt, refusal);
        if (!view) return [];

        return { ...view, isTyped, ...(line && hasMovedOn(world.history, line, view) && { isEarlier: true }) };
      })
      .filter((view, _, all) => view === all.find(({ id }) => id === view.id))
      .slice(0, SHOWN_MAX);
  }

  async #load(load: () => Promise<void>): Promise<void> {
    if (this.#isLoading) return;
    this.#isLoading = true;
    try {
      await load();
    } finally {
      this.#isLoading = false;
    }
    this.#viewsFrom = [];
    this.#changed();
  }
}
