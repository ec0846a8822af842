import { entryOf } from '../../kernel/records';
import { powerOff, powerOn, reset } from '../../machine/power';
import { reach } from '../../network/reach';
import type { AgentBehaviour, AgentCall, AgentResult } from '../../pacemaker/executor/agent';
import type { Machine } from '../../world/machine';
import { recordOf } from './state';

/** What a fence device does to its target. `disk` cuts it off from storage, and `check` only tests the caller's network. */
export type FenceMethod = 'power' | 'sbd' | 'disk' | 'kdump' | 'check';

export function fenceMethodOf(type: string): FenceMethod {
  if (/^fence_(scsi|mpath)$/.test(type)) return 'disk';
  if (/(^|[_/])sbd$/.test(type)) return 'sbd';
  if (type === 'fence_kdump') return 'kdump';
  return type === 'fence_heuristics_ping' ? 'check' : 'power';
}

/** How long fencing takes. For SBD that is the default `msgwait`, and for kdump the time until a crash kernel reports. */
export const FENCING_SECONDS: Readonly<Record<FenceMethod, number>> = {
  power: 2,
  sbd: 10,
  disk: 1,
  kdump: 10,
  check: 1,
};
const QUERY_MS = 100;
const KDUMP_TIMEOUT_SECONDS = 60;
/** Longer than any timeout. */
const FOR_EVER = { again: 86_400_000 };

const OK: AgentResult = { rc: 0, output: '' };
const failure = (text: string): AgentResult => ({ rc: 1, output: `ERROR: ${text}\n` });

const isFencing = ({ action }: AgentCall) => action === 'off' || action === 'reboot';

const nodesOf = ({ world }: AgentCall) =>
  world.rehearsal?.machines.filter(({ kind }) => kind !== 'quorum-device') ?? [];

/** The host map of the real cluster is taken to be right, so a map that is changed in the rehearsal can be wrong. */
function targetOf(call: AgentCall): Machine | undefined {
  const { plug, port, nodename } = call.parameters;
  const node = entryOf(recordOf(call)?.plugs, plug ?? port ?? '') ?? nodename;
  return entryOf(call.world.machines, nodesOf(call).find((each) => each.node === node)?.name ?? '');
}

function list(call: AgentCall): AgentResult {
  const { hostlist, hostname, plug, port } = call.parameters;
  const nodes = nodesOf(call).map(({ node }) => node);
  const named = nodes.filter((node) => (hostlist ?? hostname ?? plug ?? port ?? '').split(/[\s,;]+/).includes(node));
  const plugs = [...Object.keys(recordOf(call)?.plugs ?? {}), ...(named.length > 0 ? named : nodes)];
  return { ...OK, stdout: plugs.map((name) => `${name}\n`).join('') };
}

const reachesDevice = ({ world, machine }: AgentCall): boolean =>
  world.rehearsal?.networks.some(({ address }) => reach(world, machine.name, address).kind === 'connected') ?? false;

function switchPower({ world, action, scratch }: AgentCall, target: Machine): AgentResult | { again: number } {
  if (target.powerControl === 'hangs') return FOR_EVER;
  if (target.powerControl === 'fails') return failure('Failed: Timed out waiting to power OFF');
  // A node whose plug was pulled can't be switched on.
  if (target.power === 'off' && target.switchedOffBoot !== target.boot) return OK;
  if (action === 'on' || (action === 'reboot' && target.power === 'off')) powerOn(world, target.name);
  else if (action === 'off') {
    target.switchedOffBoot = target.boot;
    powerOff(world, target.name);
  } else {
    scratch.done = 'true';
    reset(world, target.name);
    return { again: 1000 };
  }
  return OK;
}

function awaitCrashKernel({ parameters, scratch }: AgentCall, target: Machine): AgentResult | { again: number } {
  if (target.power === 'crashed') return OK;
  const seconds = Number(parameters.timeout) || KDUMP_TIMEOUT_SECONDS;
  if (scratch.waited) return failure(`timeout after ${seconds} seconds`);
  scratch.waited = 'true';
  return { again: 1000 * Math.max(0, seconds - FENCING_SECONDS.kdump) };
}

/** Plays any fence agent. Its device is within reach of every node that has a network. */
export const fenceStandIn: AgentBehaviour = {
  begin: (call) =>
    isFencing(call)
      ? 1000 *
        (FENCING_SECONDS[fenceMethodOf(call.resource.type)] + (Number.parseInt(call.parameters.delay ?? '', 10) || 0))
      : QUERY_MS,
  finish(call) {
    const { action, resource, scratch } = call;
    const method = fenceMethodOf(resource.type);
    if (scratch.done || action === 'metadata' || action === 'validate-all') return OK;
    if (method !== 'kdump' && !reachesDevice(call)) return failure('Unable to connect/login to fencing device');
    if (action === 'list') return list(call);
    if (action === 'monitor' || method === 'check') return OK;
    const target = targetOf(call);
    if (!target) return failure('Failed: Unable to obtain correct plug status or plug is not available');
    if (action === 'status') return { ...OK, rc: target.power === 'off' ? 2 : 0 };
    if (method === 'disk') return OK;
    return method === 'kdump' ? awaitCrashKernel(call, target) : switchPower(call, target);
  },
};
