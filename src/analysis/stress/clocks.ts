import { schedule } from '../../kernel/events';
import type { Sandbox } from '../../simulation/scripts/sandbox';
import { distinctBy } from '../review/rule';
import type { LaterTime, Topology } from './topology';

/** What a jump in time needs of a baseline. */
export interface Setting {
  readonly topology: Topology;
}

/** The fencer reads a device's rules only when it starts or the configuration changes, and either may happen at any hour. */
export const REREAD_RULES = 'crm_attribute --name last-lrm-refresh --update';

/** Sets the clocks of a copy forward, and lets happen what is due then. */
export async function advanceClocks(
  sandbox: Sandbox,
  baseline: Setting,
  { at, rules, jobs }: LaterTime,
): Promise<void> {
  const { nodes } = baseline.topology;
  const runDueJobs = jobs && (await import('./scheduled-jobs')).runDueJobs;
  sandbox.runtime.transact((world) => {
    world.epoch = Math.max(world.epoch, at * 1000 - world.now);
    // The recheck timer would have expired on the way there.
    for (const { machine } of nodes) schedule(world, 0, 'pacemaker.recheck', { machine });
    runDueJobs?.(world);
  });

  if (rules.length === 0) return;
  for (const { machine } of distinctBy(nodes, ({ cluster }) => cluster))
    await sandbox.type({ machine, command: `${REREAD_RULES} ${at}` });
}
