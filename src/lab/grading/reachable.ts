/**
 * The check `reachable`: a server itself answers clients at a virtual IP. `works` is content with any server of a group,
 * since a database beside a web server may be meant for local use.
 */

import type { Cluster } from '../../analysis/facts/clusters';
import { findResources, type Primitive, primitivesIn } from '../../analysis/facts/primitives';
import { machineRunning } from '../../analysis/facts/selected-resources';
import { clientsFor, machinesWith } from '../../analysis/judge/endpoints';
import { defaultPort, isSocketOf } from '../../analysis/judge/listeners';
import { joined } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { follows } from '../expressions/constraints';
import { complaintAt } from './client';
import { type Failure, noResource } from './failure';

const typeOf = ({ type }: Primitive) => type.replace(/\.service$/, '');

/** The server's usual port, unless it was given others. */
function portsOf(type: string, holders: readonly Machine[]): number[] {
  const usual = defaultPort(type);
  const listening = holders
    .flatMap(({ network }) => network.sockets)
    .filter((socket) => isSocketOf(type, socket))
    .map(({ port }) => port);

  return usual !== undefined && listening.includes(usual) ? [usual] : listening;
}

function endpointFailure(id: string, address: string, port: number, { nodes }: Cluster, world: World): Failure | null {
  const clients = clientsFor(world, address, new Set(nodes.map(({ machine }) => machine.name)));
  if (clients.length === 0) {
    const ko = `${address} 주소의 네트워크에 클라이언트로 쓸 머신이 없습니다.`;
    return { reason: { ko, en: `No machine on the network of ${address} can act as a client.` }, isUntried: true };
  }

  for (const from of clients) {
    const complaint = complaintAt(world, from, address, port);
    if (!complaint) continue;

    const tried = { ko: `${from}에서 ${id} 서버에 접속해 보았습니다.`, en: `${id} was tried from ${from}.` };
    return { reason: joined(tried, complaint), symptom: { kind: 'connection', from, host: address, port } };
  }
  return null;
}

function serverFailure(server: Primitive, cluster: Cluster, world: World): Failure | null {
  const { id } = server;
  if (machineRunning(world, id) === undefined) {
    const reason = { ko: `${id} 리소스가 실행되고 있지 않습니다.`, en: `${id} is not running.` };
    return { reason, symptom: { kind: 'resource', resource: id } };
  }

  const addresses = primitivesIn(cluster.cib).flatMap(({ id: other, address }) =>
    address !== undefined && (follows(world, id, other) || follows(world, other, id)) ? address : [],
  );
  if (addresses.length === 0) {
    const ko = `그룹이나 코로케이션으로 ${id} 리소스와 묶인 가상 IP가 없습니다.`;
    return { reason: { ko, en: `No virtual IP is grouped or colocated with ${id}.` } };
  }

  const failures = addresses.flatMap((address) =>
    portsOf(typeOf(server), machinesWith(world, address)).map((port) =>
      endpointFailure(id, address, port, cluster, world),
    ),
  );
  if (failures.includes(null)) return null;

  const ko = `${id} 서버가 ${addresses.join(', ')}에서 접속을 기다리지 않습니다.`;
  return failures[0] ?? { reason: { ko, en: `${id} doesn't listen at ${addresses.join(', ')}.` } };
}

export function reachFailure(selector: string, world: World): Failure | null {
  const found = findResources(world, selector);
  if (!found) return noResource(selector);

  // A group also stands for its addresses and mounts.
  const known = found.primitives.filter((each) => defaultPort(typeOf(each)) !== undefined);
  for (const server of known.length > 0 ? known : found.primitives) {
    const failure = serverFailure(server, found.cluster, world);
    if (failure) return failure;
  }
  return null;
}
