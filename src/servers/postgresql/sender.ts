import type { Link, Sender } from '../../world/database';
import { timestampOf } from '../sql/functions';
import type { Instance } from './instance';
import { lsnText } from './lsn';
import { saveSlot } from './slots';
import { announceStandbys } from './synchronous';

const FIRST_CLIENT_PORT = 32_768;
const CLIENT_PORTS = 28_000;

const titleOf = ({ user, link, clientPort, isStreaming, flushed }: Sender) =>
  `walsender ${user} ${link.source ? `${link.source}(${clientPort})` : '[local]'} ${isStreaming ? `streaming ${lsnText(flushed)}` : 'idle'}`;

/** Returns the new walsender's process id. */
export function startSender(
  instance: Instance,
  client: { link: Link; name: string; user: string; slot: string },
): number {
  const pid = instance.startWorker('walsender');
  const { world, machine } = instance;
  const sender = {
    ...client,
    pid,
    clientPort: FIRST_CLIENT_PORT + (pid % CLIENT_PORTS),
    startedAt: timestampOf(machine, world.epoch + world.now),
    isStreaming: false,
    flushed: 0,
    replayed: 0,
  };
  instance.retitle(pid, titleOf(sender));
  instance.update({ senders: [...(instance.server.senders ?? []), sender] });
  return pid;
}

export function updateSender(instance: Instance, pid: number, change: Partial<Sender>): void {
  const { senders = [] } = instance.server;
  const old = senders.find((each) => each.pid === pid);
  if (!old) return;
  const sender = { ...old, ...change };
  announceStandbys(instance, () => instance.update({ senders: senders.map((each) => (each === old ? sender : each)) }));
  if (sender.flushed === old.flushed) return;
  instance.retitle(pid, titleOf(sender));
  if (sender.slot) instance.inBackground(() => saveSlot(instance, { name: sender.slot, restart: sender.flushed }));
}

export function stopSender(instance: Instance, pid: number): void {
  const { senders = [] } = instance.server;
  delete instance.machine.processes[pid];
  announceStandbys(instance, () => instance.update({ senders: senders.filter((each) => each.pid !== pid) }));
}
