import { beforeEach, expect, test, vi } from 'vitest';
import type { World } from '../../../src/world/world';

/** Modules as a new page has them: nothing but the first chunk was loaded. */
async function freshPage() {
  vi.resetModules();
  const [{ handlers }, { Simulation }, { startWorld }] = [
    await import('../../../src/simulation/services'),
    await import('../../../src/simulation/simulation'),
    await import('../../../src/lab/worlds/worlds'),
  ];
  return {
    handlers,
    Simulation,
    startWorld,
    has: (layer: string) => Object.keys(handlers).some((type) => type.startsWith(`${layer}.`)),
  };
}

let page: Awaited<ReturnType<typeof freshPage>>;
beforeEach(async () => {
  page = await freshPage();
});

test('a fresh installation needs no daemons but its own', async () => {
  const { Simulation, startWorld, has } = page;
  const simulation = new Simulation(await startWorld('bare', 1));
  expect((await simulation.command('node1', 'systemctl is-active sshd NetworkManager')).stdout).toBe(
    'active\nactive\n',
  );
  expect([has('corosync'), has('pacemaker'), has('httpd')]).toEqual([false, false, false]);
}, 60_000);

test('what dnf installs is there for the next command', async () => {
  const { Simulation, startWorld, has } = page;
  const simulation = new Simulation(await startWorld('bare', 1));
  const { stdout } = await simulation.command(
    'node1',
    'dnf install -y httpd >/dev/null && systemctl start httpd && curl -sI http://localhost/ | head -1',
  );
  expect(stdout).toMatch(/^HTTP\/1\.1 403/);
  expect([has('httpd'), has('corosync')]).toEqual([true, false]);
}, 60_000);

test('a saved cluster goes on in a new page as it does where its code is loaded', async () => {
  const simulation = new page.Simulation(await page.startWorld('ready', 3));
  const nodes = 'node1.example.com node2.example.com';
  await simulation.command('node1', `pcs host auth -u hacluster -p centos ${nodes}`);
  await simulation.command('node1', `pcs cluster setup lab ${nodes} --start --wait=60`);
  const saved = simulation.save();
  const goOn = async ({ Simulation }: typeof page): Promise<World> => {
    const again = new Simulation(JSON.parse(saved) as World);
    await again.runtime.run(again.world.now + 30_000);
    return again.world;
  };
  const here = await goOn(page);
  const elsewhere = await freshPage();
  expect(elsewhere.has('corosync')).toBe(false);
  expect(JSON.stringify(await goOn(elsewhere))).toBe(JSON.stringify(here));
}, 60_000);
