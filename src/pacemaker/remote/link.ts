/** Detects failures of remote connections caused by the network, pacemaker-remoted or the connection's host. */
import { isPending, schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import { checkEstablished } from '../../network/reach';
import type { RemoteConnection } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { failActionsOn } from '../controller/abandon';
import { requestDecision } from '../controller/decide';
import { repeatNow } from '../executor/executor';
import { logMessage } from '../journal';
import { hasPacemaker, type PacemakerMachine, partitionDc } from '../peers';
import { connectionOf, serverOf, storeConnection } from './session';

declare module '../../kernel/events' {
  interface EventMap {
    /** The connection's host checks whether an action is waiting on an unresponsive remote connection. */
    'pacemaker.remote-silence': { machine: string; node: string };
  }
}

/** How long a host waits for the daemon to acknowledge a request. */
const REPLY_TIMEOUT = 10_000;
const LOSS_DECISION = 50;

function isResponsive(world: World, host: PacemakerMachine, server: PacemakerMachine, to: RemoteConnection): boolean {
  const way = checkEstablished(world, host.name, to.address, to.port);
  return (
    way.kind === 'connected' && way.machine === server.name && server.processes[server.pacemaker.pid]?.state !== 'T'
  );
}

/** Updates which remote connections are unresponsive. The cluster notices one only when it sends a request over it. */
export function reviewLinks(world: World): void {
  for (const { name, pacemaker } of Object.values(plain(world.machines))) {
    for (const [node, connection] of Object.entries(pacemaker?.connections ?? {})) {
      const host = entryOf(world.machines, name);
      if (!hasPacemaker(host) || connection.state === 'lost') continue;
      const server = serverOf(world, host, node);
      const state = server && isResponsive(world, host, server, connection) ? 'open' : 'silent';
      if (state === connection.state) continue;
      storeConnection(host, node, { ...connection, state });
      if (server) server.pacemaker.remote = { host: name, ...(state === 'silent' && { cutOff: true }) };
      if (state === 'silent') awaitReply(world, name, node);
    }
  }
}

function awaitReply(world: World, machine: string, node: string): void {
  const key = `pacemaker.remote-silence:${machine}:${node}`;
  if (!isPending(world, key))
    schedule(world, REPLY_TIMEOUT, 'pacemaker.remote-silence', { machine, node }, { machine, key });
}

function awaitsAction(dc: PacemakerMachine, node: string): boolean {
  const actions = plain(dc.pacemaker.controller.transition)?.synapses.flatMap((synapse) => synapse.actions) ?? [];
  return actions.some((action) => action.kind === 'rsc_op' && action.state === 'fired' && action.node === node);
}

export function checkSilence(world: World, { machine, node }: { machine: string; node: string }): void {
  const host = entryOf(world.machines, machine);
  if (!hasPacemaker(host) || connectionOf(host, node)?.state !== 'silent') return;
  const dc = partitionDc(world, machine);
  if (dc && awaitsAction(dc, node)) loseConnection(world, host, node);
  else awaitReply(world, machine, node);
}

/**
 * Marks a remote connection as lost. Its monitor fails immediately, and so do the pending actions on the remote node.
 */
export function loseConnection(world: World, host: PacemakerMachine, node: string): void {
  const connection = connectionOf(host, node);
  if (!connection) return;
  storeConnection(host, node, { ...connection, state: 'lost' });
  logMessage(world, host, 'controld', 'error', `Lost connection to Pacemaker Remote node ${node}`);
  repeatNow(world, host, node);
  const dc = partitionDc(world, host.name);
  if (!dc || !awaitsAction(dc, node)) return;
  failActionsOn(dc, [node]);
  requestDecision(world, dc, LOSS_DECISION, 'Action lost');
}
