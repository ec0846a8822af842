import { defaultPort } from '../../corosync/settings';
import { entryOf } from '../../kernel/records';
import type { CorosyncSettings } from '../../world/corosync';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { mapRecord, mapStates } from './systems';

/** The default port of every link up to 1.3.0. Now each link adds its number to it. */
const SHARED_PORT = 5405;

/** Moves running daemons to today's ports. Otherwise the first node to restart would lose every link but link 0. */
export const migrateLinkPorts = (world: World): World => mapStates(world, inState);

function inState<S extends Pick<Machine, 'corosync' | 'network'>>(state: S): S {
  const { corosync, network } = state;
  if (!corosync) return state;

  const links = linksOnSharedPort(corosync.settings);
  if (links.length === 0) return state;

  const { totem } = corosync.settings;
  const interfaces = mapRecord(totem.interfaces, (each, link) =>
    links.includes(link) ? { ...each, port: defaultPort(Number(link)) } : each,
  );
  const sockets = network.sockets.map((socket) => {
    const link = links.find((each) => entryOf(corosync.localAddresses, each) === socket.address);
    return link && socket.process === 'corosync' ? { ...socket, port: defaultPort(Number(link)) } : socket;
  });

  const settings = { ...corosync.settings, totem: { ...totem, interfaces } };
  return { ...state, corosync: { ...corosync, settings }, network: { ...network, sockets } };
}

function linksOnSharedPort({ totem, entries }: CorosyncSettings): string[] {
  const isGiven = (link: string) => entries.some(({ key }) => key === `totem.interface.${link}.mcastport`);
  return Object.entries(totem.interfaces).flatMap(([link, { port }]) =>
    link !== '0' && port === SHARED_PORT && !isGiven(link) ? link : [],
  );
}
