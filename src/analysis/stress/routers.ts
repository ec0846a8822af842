/** The scenarios that differ for keepalived, which has no membership, no fencing and no command that moves a service. */
import { entryOf } from '../../kernel/records';
import { isSocketOf } from '../judge/listeners';
import type { Fork } from './fork';
import { faultTitle } from './messages';
import type { Skip } from './skip';
import { availability, doubleMasters } from './symptoms';

/** Kills the server on the master. keepalived notices only if it tracks that server. */
export async function killBehindRouter(fork: Fork, server: string): Promise<Skip | null> {
  const [machine = ''] = fork.expected.flatMap((service) => fork.observer.stateOf(service).holders);
  const socket = entryOf(fork.world.machines, machine)?.network.sockets.find((each) => isSocketOf(server, each));
  if (!socket) return 'gone';

  fork.tell({ ko: `${machine}에서 ${server} 강제 종료`, en: `${server} is killed on ${machine}` });
  if (!fork.inject({ kind: 'process', machine, name: socket.process, action: 'kill' })) return 'gone';
  await fork.settle();
  return null;
}

/** Reboots a router, and then stops keepalived on its peers, so that it has to take their addresses. */
export async function rebootRouter(fork: Fork, machine: string): Promise<null> {
  const fault = { kind: 'reboot', machine } as const;
  const addressesAt = (name: string) =>
    (entryOf(fork.baseline.world.machines, name)?.keepalived?.instances ?? []).flatMap(({ config }) =>
      config.addresses.map(({ address }) => address),
    );

  fork.tell(faultTitle(fault));
  fork.inject({ kind: 'power', machine, action: 'reboot' });
  await fork.settle();

  const isBack = Boolean(entryOf(fork.world.machines, machine)?.keepalived);
  if (!isBack) fork.symptoms.push({ kind: 'not-rejoined', machine });
  fork.symptoms.push(...availability(fork, fault), ...doubleMasters(fork.observer, []));
  if (!isBack || !fork.isWell()) return null;

  const own = addressesAt(machine);
  for (const { machine: peer } of fork.baseline.topology.nodes) {
    if (peer === machine || !addressesAt(peer).every((address) => own.includes(address))) continue;
    fork.tell({ ko: `${peer}에서 keepalived 중지`, en: `keepalived is stopped on ${peer}` });
    await fork.sandbox.type({ machine: peer, command: 'systemctl stop keepalived' });
  }
  await fork.settle();
  fork.symptoms.push(...availability(fork, fault));
  return null;
}
