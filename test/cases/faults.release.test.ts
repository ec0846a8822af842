import { expect, test } from 'vitest';
import { readJsonLines } from '../../src/conformance/recording';
import { play } from './quorate';

interface Schedule {
  readonly id: string;
  readonly nodes: number;
  /** Faults, pauses and commands, as lines of a transcript. */
  readonly lines: readonly object[];
}

const hostName = (machine: string) => `${machine}.example.com`;

const setUp = (hosts: string) => [
  `node1# pcs host auth -u hacluster -p centos ${hosts}`,
  `node1# pcs cluster setup demo ${hosts} --enable --start --wait=120`,
  'node1# pcs property set stonith-enabled=false',
  ...['e1', 'e2', 'e3'].map((name) => `node1# pcs resource create ${name} ocf:pacemaker:Dummy`),
  'node1# pcs resource create g1 ocf:pacemaker:Dummy --group g',
  'node1# pcs resource create g2 ocf:heartbeat:Dummy --group g',
  'node1# pcs resource create c ocf:pacemaker:Dummy clone',
  'node1# pcs resource create m ocf:pacemaker:Stateful promotable',
  { wait: 30 },
];

const repair = (machines: readonly string[]) => [
  { fault: { kind: 'heal' } },
  { wait: 180 },
  ...machines.map((machine) => ({ fault: { kind: 'power', machine, action: 'on' } })),
  { wait: 180 },
  'node1# pcs cluster start --all --wait=300',
  { wait: 60 },
  'node1# pcs property set maintenance-mode=false',
  ...machines.map(hostName).map((host) => `node1# pcs node unstandby ${host}; pcs node unmaintenance ${host}`),
  'node1# pcs resource enable e1 e2 e3 g c-clone m-clone',
  'node1# pcs resource cleanup',
  { wait: 240 },
];

const schedules = readJsonLines<Schedule>('test/cases/faults/schedules.jsonl');

test.each(schedules)('the cluster recovers from schedule $id', async ({ nodes, lines }) => {
  const machines = Array.from({ length: nodes }, (_, at) => `node${at + 1}`);
  const hosts = machines.map(hostName).join(' ');
  const queries = [...machines.map((machine) => `${machine}# crmadmin -D 2>&1`), 'node1# crm_mon -1 -r'];
  const outputs = await play('ready', [...setUp(hosts), ...lines, ...repair(machines), ...queries]);

  const controllers = new Set(outputs.slice(-queries.length, -1).map(({ stdout }) => stdout));
  expect([...controllers]).toEqual([expect.stringMatching(/node\d/)]);

  const status = outputs.at(-1)?.stdout;
  expect(status).toContain(`Online: [ ${hosts} ]`);
  for (const name of ['e1', 'e2', 'e3', 'g1', 'g2']) expect(status).toMatch(new RegExp(`\\* ${name}\\s.*Started node`));
  expect(status).not.toMatch(/Stopped:|FAILED|Promoted: \[ \S+ \S+ /);
});
