/** The node attributes that stand-ins keep: promotion scores, connectivity, and whatever else the real agents had set. */
import { entryOf } from '../../kernel/records';
import { reach } from '../../network/reach';
import { attributeOf } from '../../pacemaker/attributes/table';
import type { AgentCall } from '../../pacemaker/executor/agent';
import { hasPacemaker } from '../../pacemaker/peers';
import { parseScore, scoreText } from '../../pacemaker/scheduler/model/score';
import type { PromotionScores } from '../../world/rehearsal';
import { publish } from '../ocf/publish';
import { baseIdOf, recordOf } from './state';

/** Those of ocf:pacemaker:Stateful, for a resource of which none are recorded. */
export const USUAL_SCORES: PromotionScores = { promoted: 10, unpromoted: 5, nodes: {} };

const nodeOf = ({ machine }: AgentCall): string => machine.pacemaker?.nodeName ?? '';

const present = (call: AgentCall, name: string): string | undefined =>
  hasPacemaker(call.machine) ? attributeOf(call.machine, nodeOf(call), name)?.value : undefined;

/**
 * A start gives an instance a score if it has none, a promotion raises it, and the first monitor after a demotion
 * lowers it. So a former primary that comes back does not take the role again.
 */
export function updateScore(call: AgentCall, after: 'start' | 'promote' | 'demote'): void {
  const { scores = USUAL_SCORES } = recordOf(call) ?? {};
  if (!scores || call.parameters.CRM_meta_promoted_max === undefined) return;
  const names = [`master-${call.resource.id}`, `master-${baseIdOf(call)}`] as const;
  const name = names.find((each) => present(call, each) !== undefined) ?? names[0];
  const score = present(call, name);
  if (after === 'start' && score !== undefined) return;
  const unpromoted = entryOf(scores.nodes, nodeOf(call)) ?? scores.unpromoted;
  publish(call, name, scoreText(after === 'promote' ? Math.max(parseScore(score), scores.promoted) : unpromoted));
}

/** The attribute in which an agent of this type reports connectivity; undefined for any other agent. */
export function connectivityAttribute(type: string, parameter: (name: string) => string | undefined) {
  if (type === 'ping' || type === 'pingd') return parameter('name') ?? 'pingd';
  return type === 'ethmonitor' ? (parameter('name') ?? `ethmonitor-${parameter('interface')}`) : undefined;
}

/** Reports the recorded value while the node has its uplink, and 0 while it hasn't. A stop removes the attribute. */
export function updateConnectivity(call: AgentCall, isRunning: boolean): void {
  const { world, machine, resource, parameters } = call;
  const name = connectivityAttribute(resource.type, (each) => entryOf(parameters, each));
  if (name === undefined) return;
  const hosts = parameters.host_list?.match(/\S+/g)?.length ?? 1;
  const healthy = entryOf(recordOf(call)?.readings, nodeOf(call)) ?? hosts * (Number(parameters.multiplier) || 1);
  const isConnected = reach(world, machine.name, world.rehearsal?.gateway ?? '').kind === 'connected';
  const dampening = resource.type === 'ethmonitor' ? undefined : (parameters.dampen ?? '5s');
  publish(call, name, isRunning ? String(isConnected ? healthy : 0) : null, dampening);
}

/** A node loses its transient attributes when it leaves. The real agents would set theirs again. */
export function restoreAttributes(call: AgentCall): void {
  const recorded = call.world.rehearsal?.machines.find(({ name }) => name === call.machine.name);
  for (const [name, value] of Object.entries(recorded?.attributes ?? {}))
    if (present(call, name) === undefined) publish(call, name, value);
}
