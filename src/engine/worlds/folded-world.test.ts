import { expect, test } from 'vitest';
import { startWorld } from '../../lab/worlds/worlds';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import { foldWorlds, unfoldParts, unfoldWorld } from './folded-world';

test('folded worlds are unchanged, store repeated values once, and run alike', async () => {
  const [world, other] = [await startWorld('ready', 5), await startWorld('qdevice', 5)];
  const { common, folded } = foldWorlds(new Map([world, other].map((each) => [each, each])));
  const parts = unfoldParts(JSON.parse(JSON.stringify(common)));
  const restore = (each: World) => unfoldWorld(JSON.parse(JSON.stringify(folded.get(each))), parts);
  const unfolded = restore(world);
  const text = JSON.stringify(world);
  expect(JSON.stringify(unfolded)).toBe(text);
  expect(JSON.stringify(restore(other))).toBe(JSON.stringify(other));
  expect(JSON.stringify([common, ...folded.values()]).length).toBeLessThan(text.length * 0.6);

  const nodes = 'node1.example.com node2.example.com';
  const ends = [world, unfolded].map(async (start) => {
    const simulation = new Simulation(start);
    await simulation.command('node1', 'echo only here >/etc/motd; rm /etc/hosts.allow; useradd kim');
    await simulation.command('node1', `pcs host auth -u hacluster -p centos ${nodes}`);
    await simulation.command('node1', `pcs cluster setup lab ${nodes} --start --wait=60`);
    return simulation.save();
  });
  const [plain, shared] = await Promise.all(ends);
  expect(shared).toBe(plain);
}, 60_000);
