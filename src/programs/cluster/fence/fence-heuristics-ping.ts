import { ping } from '../../../network/reach';
import { resolveHost } from '../../../network/resolve';
import type { Process } from '../../../shell/process';
import { fenceAgent } from './agent';
import { OUTPUT_OPTIONS, TIMING_OPTIONS } from './common-options';
import type { AgentLog } from './log';
import { type Settings, seconds } from './settings';

const OPTIONS = [
  '--ping-count=[number]',
  '--ping-good-count=[number]',
  '--ping-interval=[seconds]',
  '--ping-timeout=[seconds]',
  '--ping-maxfail=[number]',
  '--ping-targets=tgt1,[inet6:]tgt2',
  '-m, --method=[method]',
  '-o, --action=[action]',
  ...OUTPUT_OPTIONS,
  '--plug-separator=[char]',
  ...TIMING_OPTIONS,
  '--retry-on=[attempts]',
];

/** Pings all targets side by side. Gives whether enough of them have answered often enough. */
async function hasNetwork(process: Process, settings: Settings, log: AgentLog): Promise<boolean> {
  const targets = settings.get('ping_targets')?.match(/[^\s,]+/g) ?? [];
  if (targets.length === 0) {
    await log.say('ERROR', 'ping target required');
    return false;
  }
  const count = seconds(settings, 'ping_count');
  const needed = Math.min(count, seconds(settings, 'ping_good_count'));
  const answers = new Map(targets.map((target) => [target, 0]));
  for (let probe = 0; probe < count; probe++) {
    if (probe > 0) await process.sleep(Math.ceil(1000 * (Number(settings.get('ping_interval')) || 1)));
    for (const [target, received] of answers) {
      const [address] = resolveHost(process.world, process.machineName, target.replace(/^inet6?:/, ''));
      if (address && ping(process.world, process.machineName, address).kind === 'connected')
        answers.set(target, received + 1);
    }
  }
  const failed = [...answers].filter(([, received]) => received < needed);
  if (failed.length > 0) await process.sleep(1000 * seconds(settings, 'ping_timeout'));
  for (const [target, received] of failed)
    await log.say('WARNING', `ping target ${target} received ${received} of ${count}`);
  return failed.length <= seconds(settings, 'ping_maxfail');
}

/** fence_heuristics_ping fences nobody. Put before a real device on one level, it stops a node that has lost its uplink from using that. */
export const fenceHeuristicsPing = fenceAgent(OPTIONS, (process, settings, _facts, log) => ({
  change: async (_plug, to) => to === 'on' || hasNetwork(process, settings, log),
  cycle: () => hasNetwork(process, settings, log),
}));
