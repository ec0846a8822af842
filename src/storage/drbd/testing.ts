import type { DrbdMetadata, DrbdResource } from '../../world/drbd';
import { type Place, placeOf, registerBlockDrivers } from '../io';
import type { Host } from '../lvm/metadata';
import { addDisk, bareNodes, cutLink, passTime } from '../testing';
import { handlers, updateConnectionTimers } from './connection';
import type { Outcome } from './denials';
import { driver } from './driver';
import { layoutOf } from './metadata';
import { attach, connect, create } from './requests';
import { type Attached, publish, type Side, sidesPerPeer } from './side';

const endpointOf = (node: string) => ({ address: node.replace('node', '192.168.90.1'), port: 7789 });

export const linkOf = ({ machine, connection }: Side, discardsData = false) => ({
  local: endpointOf(machine.name),
  remote: endpointOf(connection.peerName),
  discardsData,
});

function bringUp(host: Host, [peerName = '', third]: string[], options: DrbdResource['options']): Attached {
  const { world, machine } = host;
  const side = create(world, machine, { name: 'r0', minor: 0, peerName });
  side.resource.options = { ...options };
  if (third) side.resource.others = [{ peerName: third, logged: {} }];

  const { room, metaOffset } = layoutOf(addDisk(host, 'vdb', machine.name).device);
  const meta: DrbdMetadata = { current: 'SHARED', history: [], state: 'UpToDate', outOfSync: 0 };
  attach(side, { device: 'vdb', metaDevice: 'vdb', room, metaOffset, meta });
  for (const face of sidesPerPeer(side)) connect(face, linkOf(face));
  publish(side);
  return side as Attached;
}

/** Connected DRBD 9 secondaries with the same data. `c` exists only if three are asked for. */
export function replicas(options: DrbdResource['options'] = {}, count = 2) {
  registerBlockDrivers({ drbd: driver });
  const { world, node1, node2, node3 } = bareNodes();
  const hosts = [node1, node2, node3].slice(0, count);
  const peersOf = (host: Host) => hosts.filter((other) => other !== host).map(({ machine }) => machine.name);
  const [a, b, c] = hosts.map((host) => bringUp(host, peersOf(host), options)) as [Attached, Attached, Attached];

  const wait = (ms = 20_000) => {
    updateConnectionTimers(world);
    passTime(world, handlers, ms);
  };
  const cut = (ms?: number) => {
    cutLink(world, 'node1', 'node2');
    wait(ms);
  };
  const heal = (ms?: number) => {
    world.faults = [];
    wait(ms);
  };
  wait();
  return { a, b, c, wait, cut, heal };
}

/** Makes a request as drbdadm does. Returns `done`, or why not. */
export function ask(side: Side, request: (side: Side) => Outcome): string {
  const outcome = request(side);
  publish(side);
  return typeof outcome === 'string' ? outcome : 'done';
}

export const drbdDevice = ({ world, machine }: Side) => placeOf(world, machine, 'drbd0') as Place;
