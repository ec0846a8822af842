import { describe, expect, it } from 'vitest';
import { withTests } from '../../../src/authoring/scenario/edit';
import { proveScenario } from '../../../src/authoring/scenario/prove';
import { headlineIn, puzzleOf, studentOf } from './puzzle';

const TIMEOUT_MS = 300_000;

const iscsiStartup = (value: string) => `iscsiadm -m node -o update -n node.startup -v ${value}`;
const systemId = (from: string, to: string) =>
  `node2# sed -i 's/system_id_source = "${from}"/system_id_source = "${to}"/' /etc/lvm/lvm.conf`;
const qnetdPort = (verb: string) =>
  `qdevice# firewall-cmd --permanent --${verb}-service=high-availability; firewall-cmd --reload`;

/** `telling` is what would point at the damage on the machine `on`. */
const PUZZLES = [
  {
    name: 'storage',
    cluster: 'san',
    damage: `node2# ${iscsiStartup('manual')}; iscsiadm -m node -u`,
    repair: `node2# ${iscsiStartup('automatic')}; iscsiadm -m node -l`,
    on: 'node2',
    telling: /node\.startup|logging out/i,
  },
  {
    name: 'a file under /etc',
    cluster: 'san',
    damage: systemId('uname', 'none'),
    repair: systemId('none', 'uname'),
    on: 'node2',
    telling: /lvm\.conf/,
  },
  {
    name: 'a constraint',
    cluster: 'pair',
    damage: 'node1# pcs constraint location web avoids node2',
    repair: 'node1# pcs constraint remove location-web-node2--INFINITY',
    on: 'node1',
    telling: /location-web-node2/,
  },
  {
    name: 'a firewall',
    cluster: 'qdevice',
    damage: `${qnetdPort('remove')}\nqdevice# systemctl restart corosync-qnetd`,
    repair: qnetdPort('add'),
    on: 'qdevice',
    telling: /public\.xml\.old/,
  },
] as const;

/** The newest file of the configuration, and firewalld's backups. */
const RECENT = 'ls -t $(find /etc -type f) | head -1; ls /etc/firewalld/zones';

describe.each(PUZZLES)('damage to $name', { timeout: TIMEOUT_MS }, ({ cluster, damage, repair, on, telling }) => {
  it('leaves no trace but its symptoms, and no lazy way passes', async () => {
    const { scenario } = await puzzleOf(cluster, damage, repair);
    const student = await studentOf(scenario);

    expect(await student.sees(on, `grep -r . /var/log; journalctl; ${RECENT}`)).not.toMatch(telling);
    expect(await headlineIn(student.start)).toMatch(/something is wrong$|healthy$|^The service answers/);
    expect(student.lab.goals.map(({ id }) => id).filter((id) => id !== 'data')).toEqual(['service-web', 'approved']);
    expect(await proveScenario(scenario)).toMatchObject({ holds: true, lazy: { ways: [] } });
  });
});

it('keeps the warning of a lost session, but not as the latest news', { timeout: TIMEOUT_MS }, async () => {
  const [{ cluster, damage, repair }] = PUZZLES;
  const student = await studentOf((await puzzleOf(cluster, damage, repair)).scenario);

  expect(await student.sees('node2', 'journalctl')).toContain('is shutdown');
  expect(await student.sees('node2', 'journalctl | tail -2')).not.toMatch(/iscsi|scsi/i);
});

describe('the proof', { timeout: TIMEOUT_MS }, () => {
  it('tells the author that a reboot is the cure', async () => {
    const { scenario } = await puzzleOf('trio', 'node1# pcs cluster stop node2', 'node1# pcs cluster start node2');

    expect(await proveScenario(scenario)).toMatchObject({
      holds: true,
      lazy: { ways: [{ name: { en: 'cleanup and reboot' }, outcome: 'cures' }] },
    });
  });

  it('finds the rollback in a scenario whose damage is not old', async () => {
    const { scenario, rows } = await puzzleOf(
      'pair',
      'node1# pcs resource op remove website monitor',
      'node1# pcs resource op add website monitor interval=10s',
    );
    const earlier = withTests(
      { ...scenario, puzzle: undefined },
      rows.filter(({ id }) => id !== 'approved'),
    );
    const { lazy } = await proveScenario(earlier);

    expect(lazy?.ways).toContainEqual({
      name: expect.objectContaining({ en: 'restore one checkpoint' }),
      outcome: 'cures',
    });
  });
});
