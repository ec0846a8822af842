/** Applies the on-fail response to a failure that has not been recovered. */

import type { OnFail } from '../../model/history';
import type { Failure } from '../../model/resource';
import type { Event } from './fold';
import type { Ledger } from './ledger';

const MEASURES = {
  demote: (ledger, { resource, node, entry }) => ledger.demand('demote', resource, node, 'failure', entry),
  distrust: (ledger, { resource }) => ledger.markFailed(resource),
  stop(ledger, { resource, node, entry }) {
    ledger.demand('stop', resource, node, 'failure', entry);
    if (node.kind === 'remote' && !node.online && !resource.unmanaged)
      ledger.fence(node, { kind: 'actions-unrunnable' });
  },
  'stop-container'(ledger, { resource: { container }, node, entry }) {
    if (container) ledger.demand('stop', container, node, 'container', entry);
  },
  'ban-node': (ledger, { resource, node, entry }) => ledger.ban(resource, node, 'on-fail', entry.key),
  'leave-alone': (ledger, { resource }) => ledger.block(resource, 'failure'),
  standby: (ledger, { node }) => ledger.standBy(node),
  'fence-node': (ledger, { resource, node }) => ledger.fence(node, { kind: 'resource-failed', resource }),
  'fence-remote'(ledger, { resource: { remoteNode } }) {
    if (remoteNode && !remoteNode.fenced && ledger.configuration.options.stonithEnabled)
      ledger.fence(remoteNode, { kind: 'connection-unrecoverable' });
  },
} satisfies Record<string, (ledger: Ledger, failure: Failure) => void>;

type Measure = keyof typeof MEASURES;

interface Response {
  readonly always?: readonly Measure[];
  /** The measures that apply only if the resource is still active on the node. */
  readonly ifActive?: readonly Measure[];
}

/** The measures for each on-fail response, from the mildest to the most severe. */
const RESPONSES: Readonly<Record<OnFail, Response>> = {
  ignore: {},
  demote: { ifActive: ['demote'] },
  restart: { ifActive: ['distrust', 'stop'] },
  migrate: { always: ['ban-node'] },
  reconnect: { always: ['distrust', 'fence-remote'], ifActive: ['stop'] },
  'restart-container': { always: ['distrust', 'stop-container'] },
  block: { always: ['leave-alone'] },
  stop: {},
  standby: { always: ['standby'] },
  fence: { always: ['fence-node'] },
};

const BY_SEVERITY = Object.keys(RESPONSES);

/** The failure with the most severe on-fail response. The first one wins a tie. */
export const mostSevere = (failures: readonly Event[]): Event | undefined =>
  failures.length < 2
    ? failures[0]
    : failures.toSorted((a, b) => BY_SEVERITY.indexOf(b.onFail) - BY_SEVERITY.indexOf(a.onFail))[0];

export function respond(ledger: Ledger, failure: Failure, isActive: boolean): void {
  const { always = [], ifActive = [] } = RESPONSES[failure.onFail];
  for (const measure of isActive ? [...always, ...ifActive] : always) MEASURES[measure](ledger, failure);
}
