/**
 * Executes a transition on a copy of the CIB, as `crm_simulate -S` does. Every action succeeds unless a failure is
 * injected.
 */

import type { Element } from '../../../world/xml';
import { childNamed, copyElement } from '../../../xml/walk';
import { hasController } from '../../cib/node-state';
import { COURSE } from '../../release/course';
import type { Release } from '../../release/types';
import type { GraphAction, Synapse, Transition } from '../graph/transition';
import type { Cluster } from '../model/cluster';
import { INFINITY } from '../model/score';
import { readStatus } from '../state';
import { countFailure, hasHistoryOn, nodeState, recordResult, takeDown } from './status-writer';

export interface SimulationOptions {
  /** Defaults to the course's. */
  readonly release?: Release;
  /** `RESOURCE_OPERATION_INTERVAL@NODE=EXIT` for each operation that is to fail. */
  readonly failures?: readonly string[];
  /** The timestamp of the results in ms, if it differs from the time that the transition was planned for. */
  readonly clock?: number;
}

export interface Simulation {
  readonly cib: Element;
  readonly lines: readonly string[];
  /** False if some actions could never run because their inputs did not complete. */
  readonly complete: boolean;
}

export function simulate(
  input: Element,
  transition: Transition,
  now: number,
  options: SimulationOptions = {},
): Simulation {
  const cib = copyElement(input);
  const lines: string[] = [];
  const time = Math.floor((options.clock ?? now) / 1000);
  const isRecorded = recordedNames(input, now);
  const done = new Set<GraphAction>();
  let aborted = false;
  let waiting: readonly Synapse[] = transition.synapses;
  for (let before = -1; waiting.length !== before;) {
    before = waiting.length;
    waiting = waiting.filter(({ priority, inputs, actions }) => {
      if ((aborted && (priority ?? 0) < INFINITY) || !inputs.every((each) => done.has(each))) return true;
      for (const action of actions) {
        if (perform(isRecorded, cib, action, lines, time, options)) done.add(action);
        else aborted = true;
      }
      return false;
    });
  }
  return { cib, lines, complete: aborted || waiting.length === 0 };
}

/**
 * Returns a test of whether a valid resource history exists under a name. Histories on offline nodes count only if the
 * scheduler reads them.
 */
function recordedNames(cib: Element, now: number): (name: string) => boolean {
  let cluster: Cluster | undefined;
  return (name) => {
    const states = childNamed(cib, 'status')?.children.filter((state) => hasHistoryOn(state, name)) ?? [];
    if (states.length === 0 || states.some(hasController)) return states.length > 0;
    cluster ??= readStatus(cib, now);
    return cluster.nodes.some(({ histories }) => histories.some(({ id }) => id === name));
  };
}

/** Simulates one action and returns whether it succeeded. */
function perform(
  isRecorded: (name: string) => boolean,
  cib: Element,
  action: GraphAction,
  lines: string[],
  time: number,
  { failures = [], release = COURSE }: SimulationOptions,
): boolean {
  const { kind, operation, operationKey, node, primitive, attributes } = action;
  const where = node === null ? '' : ` on ${node}`;
  const state = () => nodeState(cib, node ?? '', action.nodeUuid ?? '');
  if (kind === 'pseudo_event') {
    lines.push(`  * Pseudo action:   ${operationKey}${where}`);
  } else if (operation === 'stonith') {
    lines.push(`  * Fencing ${node} (${attributes.CRM_meta_stonith_action})`);
    if (attributes.CRM_meta_stonith_action !== 'on') takeDown(cib, state(), 'simulate_fencing_action');
  } else if (kind === 'crm_event') {
    lines.push(`  * Cluster action:  ${operation}${primitive ? ` for ${primitive.id}` : ''}${where}`);
  } else if (primitive) {
    const intervalMs = Number(attributes.CRM_meta_interval ?? 0);
    const { id, longId } = primitive;
    const shown = longId === null || isRecorded(id) ? id : longId;
    const name = longId !== null && !hasHistoryOn(state(), id) && hasHistoryOn(state(), longId) ? longId : id;
    lines.push(
      `  * Resource action: ${shown.padEnd(15)} ${operation}${intervalMs > 0 ? `=${intervalMs}` : ''}${where}`,
    );
    if (operation === 'delete') return true;
    const prefixes = [primitive.id, primitive.longId].map((id) => `${id}_${operation}_${intervalMs}@${node}=`);
    const failure = failures.find((spec) => prefixes.some((prefix) => spec.startsWith(prefix)));
    const expected = Number(attributes.CRM_meta_op_target_rc ?? 0);
    const exit = failure === undefined ? expected : Number.parseInt(failure.slice(failure.indexOf('=') + 1), 10) || 0;
    const reason = failure === undefined ? '' : 'User-injected result';
    const result = { name, agent: primitive, task: operation, intervalMs, attributes, exit, expected, reason, time };
    if (failure !== undefined) {
      lines.push(`Pretending action ${action.id} failed with rc=${exit}`);
      if (exit !== 0) lines.push(...countFailure(cib, state(), result, release).map((line) => `  * ${line}`));
    }
    recordResult(cib, state(), result, release);
    return failure === undefined;
  }
  return true;
}
