import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { serversOn } from '../../src/servers/sql/server';
import { migrateWorld } from '../../src/simulation/migration/migrate-world';
import { parseWorld } from '../../src/simulation/saved-world';
import { Simulation } from '../../src/simulation/simulation';
import { validateWorld } from '../../src/simulation/validation/validate-world';
import type { Machine, MachineSnapshot } from '../../src/world/machine';
import type { World } from '../../src/world/world';

const TEXT = gunzipSync(readFileSync('test/released/0.12.2/worlds/18-postgres.json.gz')).toString();

const daemonOn = ({ processes }: Pick<Machine, 'processes'>) =>
  Object.values(processes).find(({ daemon }) => daemon?.kind === 'postgres')?.daemon;
const primaryOf = ({ machines }: World) =>
  Object.values(machines).find((machine) => daemonOn(machine)?.replication?.senders?.length)!;

test('the replication state of 0.12.2 moves out of the configuration, and nothing is lost', () => {
  const stored: World = JSON.parse(TEXT);
  const world = parseWorld(TEXT);
  const servers = Object.values(world.machines).filter(daemonOn);

  expect(servers).toHaveLength(2);
  for (const machine of servers) {
    expect(serversOn(machine, 'postgres')).toEqual([JSON.parse(daemonOn(stored.machines[machine.name]!)!.memory!)]);
    expect(daemonOn(machine)?.memory).not.toMatch(/"senders"|"receiver"/);
  }
  expect(migrateWorld(world, '0.13.0')).toBe(world);
});

test('snapshots and saved states are migrated too', () => {
  const primary = primaryOf(parseWorld(TEXT));
  const stored: World = JSON.parse(TEXT);
  const machine = stored.machines[primary.name]!;
  const state = { ...machine };
  Object.assign(machine, { saved: state, snapshots: [{ name: 'before', state } satisfies Partial<MachineSnapshot>] });

  const { saved, snapshots } = primaryOf(migrateWorld(stored, '0.12.2'));
  expect([saved!, snapshots[0]!.state].map(daemonOn)).toEqual([daemonOn(primary), daemonOn(primary)]);
});

test('the stored connection goes on streaming', async () => {
  const simulation = new Simulation(parseWorld(TEXT));
  const sender = () => daemonOn(primaryOf(simulation.world))!.replication!.senders![0]!;
  const before = sender();

  const write = `psql -c 'CREATE TABLE later (id int)'; sleep 1`;
  await simulation.command(primaryOf(simulation.world).name, write, { user: 'postgres', limit: 10_000 });
  expect(sender().pid).toBe(before.pid);
  expect(sender().flushed).toBeGreaterThan(before.flushed);
});

test('a damaged replication state is refused', () => {
  const damaged = JSON.stringify(parseWorld(TEXT)).replace('"isStreaming":true', '"isStreaming":"yes"');
  expect(() => validateWorld(parseWorld(damaged))).toThrow(/isStreaming/);
});
