import { exists, writeFile } from '../../../../machine/files';
import { logTo } from '../../../../machine/log';
import type { ServiceBehaviour } from '../../../../machine/service';
import { settingsOf } from '../../../../machine/systemd/sysconfig';
import { isAddress } from '../../../../network/addresses';
import { resolveHost } from '../../../../network/resolve';
import { canBind, closeSockets, listen } from '../../../../network/sockets';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { randomPem } from './certificate';
import { PCSD_PORT } from './client';
import { pcsdLog } from './log';

const UNIT = 'pcsd.service';
/** What `ps` shows of pcsd, and of each of the processes that it keeps for its work. */
const COMMAND = '/usr/bin/python3 -Es /usr/sbin/pcsd';
const HELPERS = 11;
const EVERYWHERE = ['0.0.0.0', '::'];

/** DER lengths of a self-signed certificate and of an RSA key of 3072 bits. */
const CERTIFICATE_BYTES = 1110;
const KEY_BYTES = 1767;

/** pcsd: answers requests on its port while it runs. What it does on request is in `server.ts`. */
export const pcsd: ServiceBehaviour = {
  start(world, machine, pid) {
    pcsdLog(world, machine, 'INFO', 'Starting server...');
    const problem = bind(world, machine, pid);
    if (problem !== null) {
      closeSockets(machine, UNIT);
      pcsdLog(world, machine, 'ERROR', problem);
      logTo(world, machine, { identifier: 'pcsd', priority: 3, unit: UNIT, pid, message: problem });
      return { kind: 'failed', status: 1, after: 600 };
    }
    makeCertificate(world, machine);
    pcsdLog(world, machine, 'INFO', 'Server is listening');
    return { kind: 'starting', readyAfter: 1200 };
  },
  stop() {
    return 200;
  },
  ended(_world, machine) {
    closeSockets(machine, UNIT);
  },
  command: () => COMMAND,
  children: () => new Array<string>(HELPERS).fill(COMMAND),
};

/** Listens where PCSD_BIND_ADDR and PCSD_PORT say. Gives what has gone wrong, if anything. */
function bind(world: World, machine: Machine, pid: number): string | null {
  const { PCSD_PORT: given = String(PCSD_PORT), PCSD_BIND_ADDR: hosts } = settingsOf(machine, 'pcsd');
  const unable = (why: string) => `Unable to bind to specific address(es), exiting: ${why}`;
  const port = Number(given);
  if (!/^\d+$/.test(given) || port > 65_535) return unable('[Errno -8] Servname not supported for ai_socktype');
  for (const host of hosts?.match(/[^\s,]+/g) ?? EVERYWHERE) {
    const [address] = isAddress(host) || host.includes(':') ? [host] : resolveHost(world, machine.name, host);
    if (address === undefined) return unable('[Errno -2] Name or service not known');
    if (!EVERYWHERE.includes(address) && !canBind(world, machine, address))
      return unable('[Errno 99] Cannot assign requested address');
    if (!listen(machine, { protocol: 'tcp', address, port, process: 'pcsd', pid, unit: UNIT }))
      return unable('[Errno 98] Address already in use');
  }
  return null;
}

/** At its first start it signs a certificate for itself. */
function makeCertificate(world: World, machine: Machine): void {
  const options = { mode: 0o600, uid: 0, gid: 0, time: world.epoch + world.now, makeParents: true };
  const [certificate, key] = ['/var/lib/pcsd/pcsd.crt', '/var/lib/pcsd/pcsd.key'];
  if (exists(machine, certificate) && exists(machine, key)) return;
  writeFile(machine, certificate, randomPem(world, 'CERTIFICATE', CERTIFICATE_BYTES), options);
  writeFile(machine, key, randomPem(world, 'RSA PRIVATE KEY', KEY_BYTES), options);
}

/** The part of pcsd that is still written in Ruby: it only talks to pcsd, over a socket of its own. */
export const pcsdRuby: ServiceBehaviour = {
  start: () => ({ kind: 'starting', readyAfter: 2800 }),
  stop: () => 200,
  ended: () => undefined,
  command: () => 'puma 5.6.5 (unix:///var/run/pcsd-ruby.socket?umask=0o077)',
};
