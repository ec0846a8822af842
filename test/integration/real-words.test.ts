import { expect, test } from 'vitest';
import { startWorld } from '../../src/lab/worlds/worlds';
import { Simulation } from '../../src/simulation/simulation';

const run = async (line: string) => new Simulation(await startWorld('bare', 1)).command('node1', line);

test.each([
  ['ip netns list', 'ip netsn list', 'Object "netsn" is unknown'],
  ['ip route flush cache', 'ip route flsuh', 'Command "flsuh" is unknown'],
  ['find / -xtype l', 'find / -xtpye l', "unknown predicate `-xtpye'"],
  ['dd conv=ebcdic', 'dd conv=ebcidc', 'invalid conversion'],
  ['ps -G root', 'ps -K', 'unsupported SysV option'],
  ['ls --quoting-style=c', 'ls --quoting-stile=c', 'unrecognized option'],
  ['ls --quoting=c', 'ls -j', 'invalid option'],
  ['journalctl -D /tmp', 'journalctl --directroy /tmp', 'unrecognized option'],
  ['dnf --security upgrade', 'dnf --securty upgrade', 'unrecognized arguments'],
  ['python3 -c "import shlex"', 'python3 -c "import shlx"', "No module named 'shlx'"],
  ['python3 -c "import logging.handlers"', 'python3 -c "import logging.handler"', "No module named 'logging.handler'"],
])('%s is not simulated, and %s is a typo', async (real, typo, error) => {
  expect((await run(real)).stderr).toContain('is not simulated');
  const { stderr } = await run(typo);
  expect(stderr).toContain(error);
  expect(stderr).not.toContain('simulated');
});

test.each([
  ['sleep --help | head -1', 'Usage: sleep NUMBER[SUFFIX]...\n'],
  ['nice -5 echo -n a; nice -n 3 echo b', 'ab\n'],
  ['mount -t tmpfs none /mnt; touch /mnt/f; find /mnt/f /etc/hosts -fstype tmpfs', '/mnt/f\n'],
  [
    'mkdir -p /srv/m; mount -t tmpfs none /srv/m; touch /srv/m/f; find /srv -xdev; du -ax /srv | cut -f2',
    '/srv\n/srv/m\n/srv\n',
  ],
  ['echo a > f; echo b | dd of=f conv=notrunc,sparse oflag=append status=none; cat f', 'a\nb\n'],
  ['pidof -q systemd && pidof -o 1 systemd || echo none', 'none\n'],
  ['systemd-detect-virt -c; systemd-detect-virt -qv && echo vm', 'none\nvm\n'],
  ['shutdown -k now; reboot -w; sleep 60; echo up', 'up\n'],
  [
    'dnf -qy install net-tools >/dev/null; ifconfig eth0:1 10.9.0.2 netmask 255.255.255.0 up; route add -net 10.8.0.0 netmask 255.255.0.0 gw 10.9.0.1; ip route | grep ^10.8; ifconfig eth0:1 down; ip a | grep -c 10.9.0.2',
    '10.8.0.0/16 via 10.9.0.1 dev eth0 \n0\n',
  ],
])('%s works', async (line, stdout) => {
  expect(await run(line)).toMatchObject({ stdout, stderr: '' });
});
