/** Writes simulated results into a CIB's status section, modifying the CIB in place. */

import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import { descendant } from '../../../xml/walk';
import type { Release } from '../../release/types';
import type { Agent } from '../model/history';
import { readStatus } from '../state';
import { parameterDigest } from '../state/status/digests';

/** The result of one operation. */
export interface Result {
  /** The id of the resource's history. */
  readonly name: string;
  readonly agent: Agent;
  readonly task: string;
  readonly intervalMs: number;
  /** The parameters and meta attributes passed to the agent. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly exit: number;
  readonly expected: number;
  readonly reason: string;
  /** The time of the result in Unix seconds. */
  readonly time: number;
  /** Whether the result comes from `--op-inject`. Such a result has no digest, and a failure writes only one entry. */
  readonly injected?: boolean;
}

/** Returns the first child with this name, creating it if necessary. */
export function childOf(parent: Element, name: string, attributes: Record<string, string> = {}): Element {
  let child = parent.children.find((each) => each.name === name);
  if (!child) {
    child = element(name, attributes);
    parent.children.push(child);
  }
  return child;
}

function childWithId(parent: Element, name: string, id: string): Element {
  let child = parent.children.find((each) => each.attributes.id === id);
  if (!child) {
    child = element(name, { id });
    parent.children.push(child);
  }
  return child;
}

export function countUpdate(cib: Element): void {
  cib.attributes.num_updates = String((Number.parseInt(cib.attributes.num_updates ?? '0', 10) || 0) + 1);
}

export function nodeState(cib: Element, name: string, id: string): Element {
  const status = childOf(cib, 'status');
  let state = status.children.find((each) => each.name === 'node_state' && each.attributes.uname === name);
  if (!state) {
    state = element('node_state', { id, uname: name });
    status.children.push(state);
    countUpdate(cib);
  }
  return state;
}

/** Marks a node as cleanly down after a shutdown or fencing, and removes its history and transient attributes. */
export function takeDown(cib: Element, state: Element, origin: string): void {
  Object.assign(state.attributes, {
    in_ccm: 'false',
    crmd: 'offline',
    join: 'down',
    expected: 'down',
    'crm-debug-origin': origin,
  });
  countUpdate(cib);
  for (const part of ['lrm', 'transient_attributes']) {
    if (state.children.some((child) => child.name === part)) countUpdate(cib);
    state.children = state.children.filter((child) => child.name !== part);
  }
}

export function hasHistoryOn(state: Element, name: string): boolean {
  return descendant(state, 'lrm', 'lrm_resources')?.children.some((each) => each.attributes.id === name) ?? false;
}

function historyOf(state: Element, { name, agent }: Result): { history: Element; lastCall: number } {
  const resources = childOf(childOf(state, 'lrm', { id: state.attributes.id ?? '' }), 'lrm_resources');
  const history = childWithId(resources, 'lrm_resource', name);
  // If two histories have the same id, the first absorbs the other's entries and call ids restart.
  const others = resources.children.filter((each) => each !== history && each.attributes.id === name);
  for (const { attributes } of others.flatMap(({ children }) => children))
    Object.assign(childWithId(history, 'lrm_rsc_op', attributes.id ?? '').attributes, attributes);
  Object.assign(history.attributes, { class: agent.class }, agent.provider && { provider: agent.provider }, {
    type: agent.type,
  });
  const calls = others.length > 0 ? [] : history.children.map(({ attributes }) => Number(attributes['call-id']) || 0);
  return { history, lastCall: Math.max(0, ...calls) };
}

/**
 * The ids of the history entries that a result replaces. A failure is also kept in a second entry, which later
 * successes do not overwrite.
 */
function entryIds(task: string, { name, intervalMs, attributes, exit, expected, injected }: Result): string[] {
  if (task === 'notify')
    return [`${name}_${attributes.CRM_meta_notify_type}_notify_${attributes.CRM_meta_notify_operation}_0`];
  const own = intervalMs > 0 || task.startsWith('migrate_') ? `${name}_${task}_${intervalMs}` : `${name}_last_0`;
  return exit === expected ? [own] : [...(injected ? [] : [own]), `${name}_last_failure_0`];
}

export function recordResult(cib: Element, state: Element, result: Result, release: Release): void {
  const { name, intervalMs, attributes, exit, expected } = result;
  const { history, lastCall } = historyOf(state, result);
  // A reload is recorded as a start with the new parameters.
  const task = result.task.startsWith('reload') ? 'start' : result.task;
  const callId = lastCall + 1;
  const key = `${callId}:-1:${expected}:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx`;
  const digested = Object.entries(attributes).filter(
    ([each]) => !each.startsWith('CRM_meta_') || (intervalMs > 0 && each === 'CRM_meta_timeout'),
  );
  const ends = task.startsWith('migrate_') && {
    migrate_source: attributes.CRM_meta_migrate_source ?? '',
    migrate_target: attributes.CRM_meta_migrate_target ?? '',
  };
  const entry = {
    operation_key: `${name}_${task}_${intervalMs}`,
    operation: task,
    'crm-debug-origin': 'crm_simulate',
    crm_feature_set: release.featureSet,
    'transition-key': key,
    'transition-magic': `0:${exit};${key}`,
    'exit-reason': result.reason,
    ...(release.scheduler.faithfulSimulation && { on_node: state.attributes.uname ?? '' }),
    'call-id': String(callId),
    'rc-code': String(exit),
    'op-status': '0',
    interval: String(intervalMs),
    'last-rc-change': String(result.time),
    'exec-time': '0',
    'queue-time': '0',
    ...ends,
    ...(!result.injected && { 'op-digest': parameterDigest(new Map(digested)) }),
  };
  for (const id of entryIds(task, result)) Object.assign(childWithId(history, 'lrm_rsc_op', id).attributes, entry);
  countUpdate(cib);
}

/**
 * Increments an operation's fail count and sets its last-failure time. Returns the lines that `crm_simulate` prints.
 */
export function countFailure(
  cib: Element,
  state: Element,
  { name, task, intervalMs, time }: Result,
  release: Release,
): string[] {
  const id = state.attributes.id ?? '';
  const set = childOf(childOf(state, 'transient_attributes', { id }), 'instance_attributes', { id });
  const inject = (prefix: string, next: (old: number) => string, shown?: string): string => {
    const attribute = `${prefix}-${name}#${task}_${intervalMs}`;
    const pair =
      set.children.find((each) => each.attributes.name === attribute) ??
      childWithId(set, 'nvpair', `${set.attributes.id}-${attribute.replace(/[#:]/g, '.')}`);
    const value = next(Number(pair.attributes.value) || 0);
    Object.assign(pair.attributes, { name: attribute, value });
    return `Injecting attribute ${attribute}=${shown ?? value} into /node_state '${id}'`;
  };
  const { faithfulSimulation } = release.scheduler;
  const isFatal =
    faithfulSimulation &&
    (task === 'stop' || (task === 'start' && readStatus(cib, time * 1000, { release }).options.startFailureIsFatal));
  return [
    inject('fail-count', (old) => (isFatal ? 'INFINITY' : String(old + 1)), faithfulSimulation ? undefined : 'value++'),
    inject('last-failure', () => String(time)),
  ];
}
