import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

async function machines() {
  const simulation = Simulation.ofFork(await startWorld('ready', 1));
  return async (command: string, machine = 'node1') => (await simulation.command(machine, command)).stdout.trim();
}

test('last and journalctl tell of the same boots, and a boot keeps its id', async () => {
  const run = await machines();
  const ids: string[] = [];
  for (const restart of ['virsh reboot node1', 'virsh reset node1', 'true']) {
    ids.push((await run('cat /proc/sys/kernel/random/boot_id')).replaceAll('-', ''));
    await run(`${restart}; sleep 120`, 'host');
  }
  const boots = (await run('journalctl -q --list-boots')).split('\n').map((line) => line.trim().split(/ +/));
  expect(boots.map(([, id]) => id)).toEqual(ids);
  expect((await run('last reboot')).match(/(?<=^reboot.* )\d\d:\d\d(?= )(?<! - .*)/gm)?.reverse()).toEqual(
    boots.map(([, , , , time]) => time?.slice(0, 5)),
  );
  expect((await run('last -x')).match(/^(reboot|shutdown)/gm)).toEqual(['reboot', 'reboot', 'shutdown', 'reboot']);
  expect(await run(`journalctl -b ${ids[0]} | tail -1`)).toContain('Journal stopped');
});

test('/proc shows where a process works, for as long as it runs', async () => {
  const run = await machines();
  const sleeper = 'cd /srv; sleep 50 & cd; sleep 1';
  expect(
    await run(
      `${sleeper}; readlink /proc/$!/cwd; ls -l /proc/*/cwd | grep -c /srv; kill $!; wait; test -d /proc/$! || echo gone`,
    ),
  ).toBe('/srv\n1\ngone');
});

test("pcsd's log tells of its start and of a failed login", async () => {
  const run = await machines();
  const log = await run('pcs host auth node1 -u hacluster -p wrong; cat /var/log/pcsd/pcsd.log');
  expect(log).toMatch(/INFO -- : Server is listening\n.*\n.*Failed login by 'hacluster'/);
});

test('every module that httpd loads is a file', async () => {
  const run = await machines();
  await run('dnf -y install httpd');
  const loaded = (await run("cd /etc/httpd; grep -rho 'modules/.*so' conf.modules.d | sort -u")).split('\n');
  expect(loaded.length).toBeGreaterThan(40);
  expect((await run(`cd /etc/httpd; ls ${loaded.join(' ')}`)).split('\n')).toHaveLength(loaded.length);
});
