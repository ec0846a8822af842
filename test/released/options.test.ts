import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { startWorld } from '../../src/lab/worlds/worlds';
import { Simulation } from '../../src/simulation/simulation';
import { readReference } from '../../src/simulation/support/entries';
import type { World } from '../../src/world/world';
import options from './options.json';

let world: World;

beforeAll(async () => {
  const reference = readReference(JSON.parse(readFileSync('src/simulation/support/reference.json', 'utf8')));
  const packages = reference.filter(({ kind, name }) => kind === 'command' && Object.hasOwn(options, name));
  const simulation = new Simulation(await startWorld('bare', 1));
  const names = [...new Set(packages.map(({ of }) => of))].join(' ');
  await simulation.command('node1', `dnf -y --enablerepo=highavailability --skip-broken install ${names}`);
  world = simulation.world;
}, 60_000);

const run = (line: string) => new Simulation(world).command('node1', line, { limit: 5000 });

test.each(Object.entries(options))(
  '%s still accepts the options that it accepted in a release',
  async (command, list) => {
    for (const option of list.split(' ')) {
      const { stderr, status } = await run(`${command} ${option} 1`);
      expect(status, option).not.toBe(127);
      expect(stderr, option).not.toMatch(
        /(?<!warning: )option \S+ is not simulated|(unrecognized|invalid|unknown) option/i,
      );
    }
  },
);

test.each([
  ['ss -o -tln', 'ss -tln', 'ss: warning: option -o'],
  ['free -w | wc -l', 'free | wc -l', 'free: warning: option -w'],
  ['dnf -v repolist', 'dnf repolist', 'dnf repolist: warning: option -v'],
  ['systemctl --dry-run is-active sshd', 'systemctl is-active sshd', 'systemctl: warning: option --dry-run'],
  ['ps -L -o comm -p 1', 'ps -o comm -p 1', 'ps: warning: option -L'],
])('%s warns and does its job', async (line, plain, warning) => {
  const { stdout, stderr, status } = await run(line);
  expect([stdout, stderr, status]).toEqual([(await run(plain)).stdout, `${warning} is not simulated\n`, 0]);
});

test.each([
  ['systemctl --dry-run stop sshd', 'systemctl is-active sshd'],
  ['systemctl --user stop sshd', 'systemctl is-active sshd'],
  ['dnf -y --installroot=/mnt install tmux', '! rpm -q tmux'],
  ['ssh -G localhost touch /tmp/ran', '! test -e /tmp/ran'],
  ['ssh-keygen -H -N "" -f /tmp/hosts', '! test -e /tmp/hosts'],
  ['ln -s old old.link; rename -s old new old.link', 'test -L old.link'],
])('%s is refused, since going on would do what the option forbids', async (line, isUnchanged) => {
  const simulation = new Simulation(world);
  const { stderr, status } = await simulation.command('node1', line);
  expect(stderr).toMatch(/(?<!warning: )option \S+ is not simulated/);
  expect(status).not.toBe(0);
  expect((await simulation.command('node1', isUnchanged)).status).toBe(0);
});
