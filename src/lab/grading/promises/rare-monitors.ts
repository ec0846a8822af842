import { type Fork, RECOVERY_MS } from '../../../analysis/stress/fork';
import { entryOf } from '../../../kernel/records';
import { repeatNow } from '../../../pacemaker/executor/executor';
import { endStartDelay, startDelayOf } from '../../../pacemaker/executor/start-delay';
import { hasPacemaker } from '../../../pacemaker/peers';

/**
 * Runs the monitors whose interval or start delay outlasts a trial, since the cluster might otherwise not notice the
 * fault before the verdict. False if there are none.
 */
export function runRareMonitors({ world, sandbox }: Fork): boolean {
  let hasRun = false;
  for (const { name, power, pacemaker } of Object.values(world.machines)) {
    if (power !== 'running' || !pacemaker) continue;

    const { recurring, delayed = [] } = pacemaker.executor;
    const rare = Object.values(recurring).filter(({ intervalMs }) => intervalMs >= RECOVERY_MS);
    const late = delayed.filter(
      ({ intervalMs, parameters }) => intervalMs > 0 && startDelayOf(parameters) >= RECOVERY_MS,
    );
    if (rare.length + late.length === 0) continue;

    hasRun = true;
    sandbox.runtime.transact((draft) => {
      const machine = entryOf(draft.machines, name);
      if (!hasPacemaker(machine)) return;
      for (const { resource } of rare) repeatNow(draft, machine, resource);
      for (const { callId } of late) endStartDelay(draft, name, callId);
    });
  }
  return hasRun;
}
