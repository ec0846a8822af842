/** Runs a fence agent as the fencer would, in a copy in which nothing else happens. */
import { hasStandIn } from '../../../agents/stand-ins/choice';
import { fenceAgent, inputOf } from '../../../agents/stonith/run';
import { entryOf, mapValues } from '../../../kernel/records';
import type { Pause } from '../../../kernel/runtime';
import { type Attempt, traceWay } from '../../../kernel/trace';
import { hostNames, plugOf } from '../../../pacemaker/fencer/hosts';
import { agentAction } from '../../../pacemaker/fencer/limits';
import { agentParameters } from '../../../pacemaker/fencer/runs';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import { firstOutputLine, Sandbox } from '../../../simulation/scripts/sandbox';
import { MistakeError } from '../../../text/mistake';
import type { Machine } from '../../../world/machine';
import type { Stop } from '../../../world/refusal';
import type { World } from '../../../world/world';
import { asksForList, type Device, type Way } from './ways';

/** One node's use of one device. */
export interface FenceCall extends Pick<Way, 'action' | 'timeoutMs'> {
  readonly from: string;
  readonly node: string;
  readonly device: Device;
}

export interface Probe {
  /** `unlisted`: the device's own list lacks the node, so the fencer would not use it. */
  readonly outcome: 'succeeded' | 'failed' | 'timed-out' | 'unlisted' | 'not-installed';
  /** What the code that refused the agent's last attempt says. */
  readonly stop?: Stop;
  /** The machine whose power switch the agent has reached. */
  readonly leadsTo?: string;
  /** The agent's error, or the names in its list. */
  readonly said: string;
  readonly before: World;
  readonly after: World;
}

const TURNS_MAX = 5_000;
const TIMED_OUT = 124;
/** It waits for the message of a crashed node, which a copy of a healthy cluster never sends. */
const UNTRIED_AGENT = 'fence_kdump';

export const callKey = ({ from, node, device, action, timeoutMs }: FenceCall): string =>
  JSON.stringify([from, node, device.agent, device.parameters, action, timeoutMs]);

/** The world without its pending events and without Pacemaker, whose own fencings would be mistaken for the agent's. `spared` keeps it. */
export function standingStill(world: World, spared?: Machine): World {
  const still = (machine: Machine): Machine => ({
    ...machine,
    pacemaker: machine === spared ? machine.pacemaker : null,
    processes: Object.fromEntries(Object.entries(machine.processes).filter(([, { execute }]) => !execute)),
  });
  return {
    ...world,
    queue: [],
    steadyMonitors: undefined,
    discardsLogs: true,
    machines: mapValues(world.machines, still),
  };
}

async function runAgent(before: World, call: FenceCall, input: Parameters<typeof inputOf>[0], pause?: Pause) {
  const sandbox = new Sandbox(before, { turns: TURNS_MAX });
  const attempts: { attempt: Attempt; from: string; world: World }[] = [];
  sandbox.runtime.pause = pause;
  sandbox.runtime.onAttempt = (attempt, from) => attempts.push({ attempt, from, world: sandbox.world });
  const result = await sandbox.command(call.from, quoteIfNeeded(`/usr/sbin/${call.device.agent}`), {
    stdin: inputOf(input),
    env: { PCMK_service: 'pacemaker-fenced' },
    limit: call.timeoutMs,
  });
  const last = attempts.at(-1);
  return { result, way: last && traceWay(last.world, last.from, last.attempt), after: sandbox.world };
}

/** An agent's log lines begin with their time and level. */
function errorOf(result: Parameters<typeof firstOutputLine>[0]): string {
  return /ERROR: ?(?:root:)?(.+)/.exec(result.stderr)?.[1] ?? firstOutputLine(result);
}

async function tryCall(world: World, asker: Machine, call: FenceCall, pause?: Pause): Promise<Probe> {
  const { device, node } = call;
  const agent = fenceAgent(asker, device.agent);
  // An administrator's own agent may use the cluster's tools.
  const before = standingStill(world, agent?.isScript ? asker : undefined);
  if (!agent) return { outcome: 'not-installed', said: '', before, after: before };

  if (asksForList(device, asker)) {
    const { result, way } = await runAgent(before, call, { action: 'list', parameters: device.parameters }, pause);
    const said = (result.stdout.match(/^[^\s,;]+/gm) ?? []).join(', ');
    if (result.status === 0 && !hostNames(result.stdout).includes(plugOf(device, node)))
      return { outcome: 'unlisted', stop: way?.stop, said, before, after: before };
  }

  const hostArgument = entryOf(asker.pacemaker?.fencer?.devices, device.id)?.hostArgument;
  const input = {
    action: agentAction(device, call.action, agent.actions),
    parameters: agentParameters({ ...device, hostArgument }, node),
  };
  const { result, way, after } = await runAgent(before, call, input, pause);
  return {
    outcome: result.status === 0 ? 'succeeded' : result.status === TIMED_OUT ? 'timed-out' : 'failed',
    stop: result.status === 0 ? undefined : way?.stop,
    leadsTo: way?.passed.find(({ hop }) => hop === 'power')?.machine,
    said: errorOf(result),
    before,
    after,
  };
}

/** Null if a copy can't show what the call does. */
export async function probeCall(world: World, call: FenceCall, pause?: Pause): Promise<Probe | null> {
  const asker = entryOf(world.machines, call.from);
  const { agent: type } = call.device;
  if (!asker || type === UNTRIED_AGENT || hasStandIn(asker, { class: 'stonith', provider: null, type })) return null;
  try {
    return await tryCall(world, asker, call, pause);
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return null;
  }
}
