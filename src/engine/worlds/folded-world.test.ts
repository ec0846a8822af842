import { expect, test } from 'vitest';
import { startWorld } from '../../lab/worlds/worlds';
import { Simulation } from '../../simulation/simulation';
import { foldWorld, unfoldWorld } from './folded-world';

test('a folded world is the same one, holds alike machines once, and goes on alike', async () => {
  const world = await startWorld('ready', 5);
  const text = JSON.stringify(world);
  const folded = foldWorld(world);
  // Four of its five machines are alike.
  expect(folded.length).toBeLessThan(text.length * 0.4);
  const unfolded = unfoldWorld(JSON.parse(folded));
  expect(JSON.stringify(unfolded)).toBe(text);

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
