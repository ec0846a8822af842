/**
 * On a remote node, cluster tools use the daemons of the connection's host. The simulation sends their writes to the
 * host (`hostOf`) and serves their reads from a copy of the host's state, which this reaction keeps current.
 */
import type { Reaction } from '../../kernel/kernel';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { PacemakerState } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { closeCib } from '../cib/write';
import { hasPacemaker, type PacemakerMachine } from '../peers';
import { connectionOf, endSession } from './session';

const COPIED = ['cib', 'attributes', 'dampening', 'fencing'] as const;

const isRemote = (machine: Machine | undefined): machine is PacemakerMachine =>
  machine?.pacemaker?.remote !== undefined;

/** The Pacemaker state of a remote node's connection host; undefined if the host has lost or closed the connection. */
function clientOf(world: World, { name, pacemaker }: PacemakerMachine): PacemakerState | undefined {
  const host = entryOf(world.machines, pacemaker.remote?.host ?? '');
  const connection = hasPacemaker(host) ? connectionOf(host, pacemaker.nodeName) : undefined;
  return connection?.machine === name && connection.state !== 'lost' ? (host?.pacemaker ?? undefined) : undefined;
}

function isStale(world: World, server: PacemakerMachine): boolean {
  const { pacemaker } = server;
  const client = clientOf(world, server);
  if (!client && pacemaker.remote?.host) return true;
  if (!client || pacemaker.remote?.cutOff) return pacemaker.cib !== null || pacemaker.controller.state !== 'S_STARTING';
  return COPIED.some((key) => pacemaker[key] !== client[key]) || pacemaker.controller.dc !== client.controller.dc;
}

function refresh(world: World, server: PacemakerMachine, client: PacemakerState | undefined): void {
  const { pacemaker } = server;
  if (!client && pacemaker.remote?.host) endSession(world, server);
  if (!client || pacemaker.remote?.cutOff) {
    closeCib(server);
    Object.assign(pacemaker.controller, { state: 'S_STARTING', dc: null });
    return;
  }
  for (const key of COPIED) {
    if (client[key] === undefined) delete (pacemaker as Partial<Record<typeof key, unknown>>)[key];
    else Object.assign(pacemaker, { [key]: client[key] });
  }
  Object.assign(pacemaker.controller, { state: 'S_NOT_DC', dc: client.controller.dc });
}

const staleIn = (world: World) =>
  Object.values(world.machines)
    .filter(isRemote)
    .filter((server) => isStale(world, server));

export const proxyReaction: Reaction = {
  concerns: (before, after) => before.machines !== after.machines && staleIn(after).length > 0,
  react(draft) {
    const world = plain(draft);
    for (const stale of staleIn(world)) {
      const server = entryOf(draft.machines, stale.name);
      if (isRemote(server)) refresh(draft, server, clientOf(world, stale));
    }
  },
};
