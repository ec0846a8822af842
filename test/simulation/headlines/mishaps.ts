import type { PublicView } from '../../../src/engine/view';
import type { Mishap } from '../account-runs';

export type Pick = <Item>(items: readonly Item[]) => Item;

/** A fault or a slip of the administrator's. It may be impossible in this cluster. */
export function randomMishap({ machines, resources }: PublicView, pick: Pick): Mishap {
  const guests = Object.values(machines).filter(({ kind }) => kind === 'guest');
  const nodes = guests.filter(({ site, roles }) => site ?? roles);
  const { name: machine } = pick(nodes.length > 0 ? nodes : guests);

  const services = Object.values(resources).filter(({ isFenceDevice }) => !isFenceDevice);
  const { id = 'web', places = [] } = pick(services) ?? {};
  const holder = places[0]?.machine ?? machine;
  const typed = (command: string, on = machine): Mishap => ({ machine: on, command });

  return pick<Mishap>([
    ...[1, 2, 3, 4].map((): Mishap => ({ kind: 'preset', preset: 'random', seed: pick([...Array(500).keys()]) })),
    { kind: 'preset', preset: 'fence-race' },
    { kind: 'preset', preset: 'isolate', machine: holder },
    { kind: 'power', machine: holder, action: pick(['off', 'crash', 'reboot', 'pause'] as const) },
    { kind: 'power', machine: pick(guests).name, action: 'off' },
    { kind: 'cable', machine: holder, nic: 'eth1', plugged: false },
    { kind: 'process', machine: holder, resource: id, action: pick(['kill', 'stop'] as const) },
    { kind: 'fence', machine: holder, state: pick(['fails', 'hangs'] as const) },
    { kind: 'heal' },
    typed(`pcs resource ${pick(['delete', 'disable', 'unmanage', 'move', 'ban'])} ${id}`),
    typed(`pcs resource ${pick(['delete', 'disable'])} ${id}`),
    typed(
      pick(['pcs node standby', 'pcs node maintenance', 'pcs cluster stop --force', 'pcs cluster stop --all']),
      holder,
    ),
    typed(`pcs property set ${pick(['stonith-enabled=false', 'maintenance-mode=true', 'stop-all-resources=true'])}`),
    typed(`pcs stonith ${pick(['delete', 'disable'])} $(crm_resource -l | grep -E 'fence|kill|kvm' | head -1)`),
    typed(
      pick([
        'firewall-cmd --remove-service=http',
        'chmod 000 /var/www/html/index.html',
        'pkill -STOP "httpd|stockd|haproxy"',
      ]),
      holder,
    ),
  ]);
}
