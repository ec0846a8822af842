/**
 * Logs the errors about packets from a node with a different key, cipher, transport or address. They are often the only sign of
 * such a mismatch.
 */
import { isPending, schedule } from '../kernel/events';
import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import { connect } from '../network/reach';
import type { CorosyncSettings } from '../world/corosync';
import type { World } from '../world/world';
import { canSendFrom } from './compatibility';
import { corosyncLog } from './journal';
import { type CorosyncMachine, type Daemon, liveDaemons } from './nodes';

declare module '../kernel/events' {
  interface EventMap {
    /** A daemon has received pings that it rejects. `round` counts how often this has been logged. */
    'corosync.rejected': { machine: string; round: number };
  }
}

const PING_MS = 1000;
/**
 * Rejected pings are logged less often after this many rounds. Logging every one, as corosync does, would soon flood
 * the bounded journal.
 */
const EVERY_PING_ROUNDS = 30;
const SLOW_LOG_INTERVAL_MS = 5000;

const PING_BYTES = 26;
const ENCRYPTED_PING_BYTES = 48;
const UDPU_MERGE_BYTES = 29;
/** udpu sends from a port that the kernel chooses from this range. */
const EPHEMERAL_PORTS = { first: 32768, count: 28232 } as const;
const HASH_BYTES: Readonly<Record<string, number>> = { md5: 16, sha1: 20, sha256: 32, sha384: 48, sha512: 64 };

/** Starts periodic error logging on every daemon that receives pings it must reject. */
export function watchRejections(world: World): void {
  const view = plain(world);
  for (const machine of liveDaemons(view))
    if (!isPending(world, keyOf(machine)) && rejectionMessages(view, machine).length > 0)
      scheduleRound(world, machine, 0);
}

export function logRejections(world: World, machine: CorosyncMachine, round: number): void {
  const lines = rejectionMessages(plain(world), plain(machine));
  const subsystem = isKnet(machine) ? 'KNET' : 'TOTEM';
  for (const line of lines) corosyncLog(world, machine, subsystem, line, 'error');
  if (lines.length > 0) scheduleRound(world, machine, round + 1);
}

const keyOf = ({ name }: Daemon) => `corosync.rejected/${name}`;

function scheduleRound(world: World, machine: Daemon, round: number): void {
  const delay = round < EVERY_PING_ROUNDS ? PING_MS : SLOW_LOG_INTERVAL_MS;
  const { name } = machine;
  schedule(world, delay, 'corosync.rejected', { machine: name, round }, { machine: name, key: keyOf(machine) });
}

const isKnet = ({ corosync }: Daemon) => corosync.settings.transport === 'knet';

function rejectionMessages(world: World, receiver: Daemon): string[] {
  // knet opens its port only for a link to another node.
  if (isKnet(receiver) && receiver.corosync.settings.nodes.length < 2) return [];

  const lines: string[] = [];
  for (const sender of liveDaemons(world)) {
    if (sender.name === receiver.name || sender.corosync.settings.transport === 'udp') continue;

    for (const [number, link] of Object.values(sender.corosync.links).flatMap((links) => Object.entries(links))) {
      if (link.passes || entryOf(receiver.corosync.localAddresses, number) !== link.remoteAddress) continue;

      const port = entryOf(sender.corosync.settings.totem.interfaces, number)?.port;
      if (port === undefined || !canSendFrom(world, sender, link.localAddress)) continue;

      const complaints = complaintsAbout(sender, receiver, link.localAddress, port);
      if (complaints.length === 0) continue;

      const way = connect(world, sender.name, link.remoteAddress, port, 'udp', { sourcePort: port });
      if (way.kind === 'connected' && way.machine === receiver.name) lines.push(...complaints);
    }
  }
  return lines;
}

function complaintsAbout(sender: Daemon, receiver: Daemon, address: string, port: number): string[] {
  const { key, nodeId, pid } = sender.corosync;
  if (!isKnet(receiver)) {
    const guess = key ? 'encrypted Kronosnet/Corosync 2.0/2.1/1.x/OpenAIS or unknown' : 'unencrypted Kronosnet';
    const text = `Message received from ${address} has bad magic number (probably sent by ${guess}).. Ignoring`;
    return isKnet(sender) ? [text] : [];
  }

  const from = `${address}:${isKnet(sender) ? port : EPHEMERAL_PORTS.first + (pid % EPHEMERAL_PORTS.count)}`;
  const errors = decryptionErrors(sender, receiver, from);
  if (errors.length > 0 || !isKnet(sender)) return errors;

  // knet silently drops the packets of a node id that it doesn't know.
  const links = Object.values(receiver.corosync.links[nodeId] ?? {});
  const isForeign = links.length > 0 && links.every(({ remoteAddress }) => remoteAddress !== address);
  return isForeign ? [`rx: Packet rejected from ${from}`] : [];
}

function decryptionErrors({ corosync: sender }: Daemon, { corosync: receiver }: Daemon, from: string): string[] {
  const [sent, expected] = [sender.settings.crypto, receiver.settings.crypto];
  if (receiver.key === null) return [];
  const bytes = sender.settings.transport === 'knet' ? pingBytes(sent) : UDPU_MERGE_BYTES;
  const unable = `rx: Unable to decrypt packet from ${from} (size ${bytes})!`;
  if (sender.key === null) return [unable];
  if (sender.key !== receiver.key || sent.hash !== expected.hash)
    return [`${expected.model}crypto: Digest does not match. Check crypto key and configuration.`, unable];
  if (sent.cipher === expected.cipher || expected.cipher === 'none') return [];

  const call = sent.cipher === 'none' ? 'PK11_CipherOp' : 'PK11_DigestFinal';
  return [`nsscrypto: ${call} (decrypt) failed (err -8190): security library: received bad data.`, unable];
}

const pingBytes = ({ cipher, hash }: CorosyncSettings['crypto']): number =>
  (cipher === 'none' ? PING_BYTES : ENCRYPTED_PING_BYTES) + (entryOf(HASH_BYTES, hash) ?? 0);
