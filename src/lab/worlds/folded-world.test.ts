import { expect, test } from 'vitest';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import { unfoldParts, unfoldWorld, WorldFolder } from './folded-world';
import { startWorld } from './worlds';

test('folded worlds are unchanged, store repeated values once, and run alike', async () => {
  const [world, other] = [await startWorld('ready', 5), await startWorld('qdevice', 5)];
  const folder = new WorldFolder([world, other]);
  const { common } = folder;
  const folded = new Map([world, other].map((each) => [each, folder.fold(each)]));
  const parts = unfoldParts(JSON.parse(JSON.stringify(common)));
  const restore = (each: World) => unfoldWorld(JSON.parse(JSON.stringify(folded.get(each))), parts);
  const unfolded = restore(world);
  const text = JSON.stringify(world);
  expect(JSON.stringify(unfolded)).toBe(text);
  expect(JSON.stringify(restore(other))).toBe(JSON.stringify(other));
  expect(JSON.stringify([common, ...folded.values()]).length).toBeLessThan(text.length * 0.6);

  const atypical = await startWorld('bare', 5);
  expect(JSON.stringify(unfoldWorld(JSON.parse(JSON.stringify(folder.fold(atypical))), parts))).toBe(
    JSON.stringify(atypical),
  );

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
