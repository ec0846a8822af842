/** What is done about a failure, by `on-fail`. */

import type { OnFail } from '../../model/history';
import type { Failure, Node, Primitive } from '../../model/resource';
import { Role } from '../../model/role';
import type { Draft } from '../reader';
import type { Ledger } from './ledger';

type Response = (ledger: Ledger, resource: Primitive, failure: Failure, isActive: boolean) => void;

const restart: Response = (ledger, resource, { node, entry }, isActive) => {
  if (!isActive) return;
  ledger.breakDown(resource);
  ledger.demand('stop', resource, node, 'failure', entry);
};

export const RESPONSES: Readonly<Record<OnFail, Response>> = {
  ignore() {},
  restart,
  demote(ledger, resource, { node, entry }) {
    ledger.status(resource).failed = true;
    ledger.demand('demote', resource, node, 'failure', entry);
  },
  migrate: (ledger, resource, { node, entry }) => ledger.ban(resource, node, 'on-fail', entry.key),
  block: (ledger, resource) => ledger.block(resource, 'failure'),
  fence: (ledger, resource, { node }) => ledger.fence(node, { kind: 'resource-failed', resource }),
  standby(_ledger, _resource, { node }) {
    (node as Draft<Node>).standby = 'on-fail';
  },
  stop(ledger, resource) {
    ledger.status(resource).roleLimit = Role.Stopped;
  },
  'restart-container'(ledger, resource, { node, entry }) {
    ledger.breakDown(resource);
    const { container } = resource;
    // A bundle's connection may be on another node than its container.
    const host = resource.top.kind === 'bundle' ? (container?.status.activeOn[0] ?? node) : node;
    if (container) ledger.demand('stop', container, host, 'container', entry);
  },
  reconnect(ledger, resource, failure, isActive) {
    const { remoteNode } = resource;
    ledger.breakDown(resource);
    if (remoteNode && !remoteNode.fenced && ledger.configuration.options.stonithEnabled)
      ledger.fence(remoteNode, { kind: 'connection-unrecoverable' });
    restart(ledger, resource, failure, isActive);
    if (resource.reconnectIntervalMs > 0) ledger.status(resource).roleLimit = Role.Stopped;
  },
};
