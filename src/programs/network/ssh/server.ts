import { memoize } from '../../../kernel/memoize';
import { entryOf } from '../../../kernel/records';
import { profileOf } from '../../../machine/distribution/profile';
import { lookup, readFileIfThere, writeFile } from '../../../machine/files';
import { logTo } from '../../../machine/log';
import { noticePortLabel } from '../../../machine/selinux/ports';
import type { ServiceBehaviour } from '../../../machine/service';
import { serviceExited } from '../../../machine/units';
import { canBind, closeSockets, listen } from '../../../network/sockets';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import {
  DEFAULT_BITS,
  formatPrivate,
  formatPublic,
  generateKey,
  type KeyType,
  type PublicKey,
  parsePrivate,
  parsePublic,
} from './keys';
import { readServerConfig, storedSettings } from './server-config';

/** The units of the two distributions. */
export const SSH_UNITS = ['sshd.service', 'ssh.service'] as const;

const HOST_KEY_TYPES: readonly KeyType[] = ['rsa', 'ecdsa', 'ed25519'];

function hostKeyPath(type: KeyType): string {
  return `/etc/ssh/ssh_host_${type}_key`;
}

/** Makes the host keys that are missing, as sshd-keygen does at the first start. */
export function makeHostKeys(world: World, machine: Machine): KeyType[] {
  const made: KeyType[] = [];
  for (const type of HOST_KEY_TYPES) {
    if (lookup(machine, hostKeyPath(type))) continue;
    const comment = profileOf(machine).ssh.commentsHostKeys ? `root@${machine.hostname}` : '';
    const key = generateKey(world, type, DEFAULT_BITS[type], comment, '');
    const options = { time: world.epoch + world.now, makeParents: true };
    writeFile(machine, hostKeyPath(type), formatPrivate(key), { ...options, mode: 0o600 });
    writeFile(machine, `${hostKeyPath(type)}.pub`, formatPublic(key.publicKey), { ...options, mode: 0o644 });
    made.push(type);
  }
  return made;
}

const publicKeyIn = memoize((text: string) => parsePrivate(text)?.publicKey ?? parsePublic(text));

/** The keys by which a host proves who it is, in the order in which clients prefer them. */
export function hostKeys(machine: Machine): PublicKey[] {
  const keys: PublicKey[] = [];
  for (const type of ['ed25519', 'rsa', 'ecdsa'] as const) {
    const text = readFileIfThere(machine, hostKeyPath(type));
    const key = text === undefined ? null : publicKeyIn(text);
    if (key) keys.push({ ...key, comment: '' });
  }
  return keys;
}

/** A line of sshd in the journal. */
export function serverLog(world: World, machine: Machine, message: string): void {
  const unit = SSH_UNITS.find((name) => machine.units[name]) ?? 'sshd.service';
  logTo(world, machine, { identifier: 'sshd', message, unit, pid: machine.nextPid });
}

/** Reads sshd_config and listens where it says. Returns false if the file has errors or no address can be bound. */
function bind(world: World, machine: Machine, unit: string, pid: number): boolean {
  const say = (message: string, priority = 3) =>
    logTo(world, machine, { identifier: 'sshd', unit, pid, priority, message });
  const { values, errors } = readServerConfig(machine);
  for (const error of errors) say(error);
  if (errors.length > 0) return false;
  const state = entryOf(machine.units, unit);
  if (state) state.settings = storedSettings(values);
  for (const place of values.get('listenaddress') ?? ['0.0.0.0', '::']) {
    const [, address = place, own] = /^\[?([\w.-]+|.+(?=\]))\]?:(\d+)$/.exec(place) ?? [];
    for (const port of (own ? [own] : (values.get('port') ?? ['22'])).map(Number)) {
      noticePortLabel(world, machine, pid, port);
      const failure = `error: Bind to port ${port} on ${address} failed:`;
      if (!['0.0.0.0', '::'].includes(address) && !canBind(world, machine, address))
        say(`${failure} Cannot assign requested address.`);
      else if (listen(machine, { protocol: 'tcp', address, port, process: 'sshd', pid, unit }))
        say(`Server listening on ${address} port ${port}.`, 6);
      else say(`${failure} Address already in use.`);
    }
  }
  return machine.network.sockets.some((socket) => socket.pid === pid);
}

/** sshd: makes missing host keys, and listens. */
function behaviour(unit: string): ServiceBehaviour {
  return {
    start(world, machine, pid) {
      makeHostKeys(world, machine);
      return bind(world, machine, unit, pid)
        ? { kind: 'starting', readyAfter: 30 }
        : { kind: 'failed', status: 255, after: 20 };
    },
    command: () => `sshd: /usr/sbin/sshd -D [listener] 0 of 10-100 startups`,
    stop(world, machine) {
      serverLog(world, machine, 'Received signal 15; terminating.');
      return 10;
    },
    ended(_world, machine) {
      closeSockets(machine, unit);
    },
    reload(world, machine) {
      serverLog(world, machine, 'Received SIGHUP; restarting.');
      const pid = entryOf(machine.units, unit)?.mainPid ?? 0;
      closeSockets(machine, unit);
      if (!bind(world, machine, unit, pid)) serviceExited(world, machine.name, unit, { kind: 'exited', status: 255 });
    },
  };
}

export const sshd = behaviour('sshd.service');
export const debianSsh = behaviour('ssh.service');

/** sshd-keygen@TYPE: the host keys that are missing, before sshd's first start. */
export const hostKeyGeneration: ServiceBehaviour = {
  start(world, machine) {
    const made = makeHostKeys(world, machine);
    return { kind: 'starting', readyAfter: made.length > 0 ? 400 : 10 };
  },
  stop: () => 5,
  ended() {},
};
