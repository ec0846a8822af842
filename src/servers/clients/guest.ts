/** Uses the web server of a guest. That logs each request to its disk before it answers, so a request is a write. */
import { entryOf } from '../../kernel/records';
import type { ClientSession, ServiceClient, WorldCopy, WriteResult } from '../../network/clients';
import { guestAt } from '../../network/guests';
import { responderOf } from '../../network/http';
import { connect } from '../../network/reach';
import { readGuestFile } from '../../storage/guest-disk';
import { GUEST_PROCESS, httpClient } from './http';

const LOG = '/var/log/httpd/access_log';

export const guestClient: ServiceClient = {
  speaksTo: ({ process }) => process === GUEST_PROCESS,
  probe: httpClient.probe,
  open: (copy, { address, socket, clients }) => (address ? [session(copy, clients, address, socket.port)] : []),
};

function session(copy: WorldCopy, clients: readonly string[], address: string, port: number): ClientSession {
  return {
    directory: LOG,
    write(key): WriteResult {
      const ways = clients.map((client) => connect(copy.world, client, address, port, 'tcp'));
      const way = ways.find((each) => each.kind === 'connected');
      if (!way) return { outcome: 'unknown' };

      const connection = { address, port, client: way.source, tls: false };
      const request = { ...connection, method: 'GET', host: address, path: `/?stress=${key}`, headers: {}, body: '' };
      const response = copy.transact((world) => responderOf(GUEST_PROCESS)?.respond?.(world, way.machine, request));
      if (!response) return { outcome: 'unknown' };
      return response.status < 500
        ? { outcome: 'confirmed' }
        : { outcome: 'refused', error: `HTTP ${response.status}` };
    },
    read(name) {
      const node = entryOf(copy.world.machines, name);
      const disk = node && entryOf(node.qemu, guestAt(node, address)?.domain ?? '')?.disks[0];
      const log = disk && readGuestFile(copy.world, node, disk.source, LOG);
      return log === undefined ? null : (log.match(/(?<=\?stress=)\S+/g) ?? []);
    },
  };
}
