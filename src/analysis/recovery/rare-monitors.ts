import { entryOf } from '../../kernel/records';
import type { Runtime } from '../../kernel/runtime';
import { repeatNow } from '../../pacemaker/executor/executor';
import { endStartDelay, startDelayOf } from '../../pacemaker/executor/start-delay';
import { hasPacemaker } from '../../pacemaker/peers';
import type { HistoryEntry } from '../../world/history';
import { resourceOf } from '../judge/kills';
import { primitiveId } from '../judge/roles';
import type { Wait } from './waits';
import { RECOVERY_MS } from './watch';

/** A monitor that fails this often in a row would go on adding to its fail count. */
const ROUNDS_MAX = 3;

const isFailedMonitor = ({ kind, facts }: HistoryEntry) => kind === 'resource.failed' && facts.operation === 'monitor';

/**
 * Runs the monitors whose interval or start delay outlasts a trial, since the cluster might otherwise not notice the
 * fault before the verdict.
 */
export class RareMonitors {
  /** Set if one of them fails whenever it is run. */
  pending?: Wait;
  #rounds = 0;
  #known = 0;

  /** `entries` is the trial's history, which grows. */
  constructor(
    private readonly runtime: Runtime,
    private readonly entries: readonly HistoryEntry[],
  ) {}

  get haveRun(): boolean {
    return this.#rounds > 0;
  }

  /** False if none is left to run, so that the trial may end. */
  run(): boolean {
    const failures = this.entries.slice(this.#known).filter(isFailedMonitor);
    const [failure] = failures;
    if (this.haveRun && !failure) return false;
    if (failure && this.#rounds === ROUNDS_MAX) {
      const [machine, id] = [failure.machine ?? '', resourceOf(failure)];
      this.pending = { kind: 'monitor', machine, subject: id, id, due: null, setting: `interval, start-delay (${id})` };
      return false;
    }

    this.#known = this.entries.length;
    const hasRun = this.#start(failures.map(resourceOf));
    if (hasRun) this.#rounds++;
    return hasRun;
  }

  /** Of a resource that has `failed`, any delayed monitor is run, since nothing has shown yet that its restart helped. */
  #start(failed: readonly string[]): boolean {
    let hasRun = false;
    for (const { name, power, pacemaker } of Object.values(this.runtime.world.machines)) {
      if (power !== 'running' || !pacemaker) continue;

      const { recurring, delayed = [] } = pacemaker.executor;
      const rare = Object.values(recurring).filter(({ intervalMs }) => intervalMs >= RECOVERY_MS);
      const late = delayed.filter(
        ({ resource, intervalMs, parameters }) =>
          intervalMs > 0 && (startDelayOf(parameters) >= RECOVERY_MS || failed.includes(primitiveId(resource))),
      );
      if (rare.length + late.length === 0) continue;

      hasRun = true;
      this.runtime.transact((draft) => {
        const machine = entryOf(draft.machines, name);
        if (!hasPacemaker(machine)) return;
        for (const { resource } of rare) repeatNow(draft, machine, resource);
        for (const { callId } of late) endStartDelay(draft, name, callId);
      });
    }
    return hasRun;
  }
}
