import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { UNSIMULATED_VERBS } from '../../../src/programs/kit/unsimulated-verbs';
import { Simulation } from '../../../src/simulation/simulation';

const run = async (line: string) => new Simulation(await startWorld('san', 1)).command('node1', line);

test.each([
  ['ip netns list', 'ip netsn list', 'Object "netsn" is unknown'],
  ['ip route flush cache', 'ip route flsuh', 'Command "flsuh" is unknown'],
  ['find / -xtype l', 'find / -xtpye l', "unknown predicate `-xtpye'"],
  ['dd conv=ebcdic', 'dd conv=ebcidc', 'invalid conversion'],
  ['nmcli connection edit', 'nmcli connection edti', 'not understood'],
  ['ip address add 10.0.0.1/32 dev lo', 'ip address add 10.0.0.1/32 dev l0', 'Cannot find device'],
  ['journalctl -n1 -o export', 'journalctl -n1 -o shrot', "Unknown output format 'shrot'"],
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

test.each(['dmsetup', 'localectl', 'loginctl', 'systemctl', 'systemd-analyze', 'timedatectl'])(
  '%s says so of each verb that is listed as not simulated',
  async (command) => {
    const verbs = UNSIMULATED_VERBS[command]?.refused?.split(/\s+/) ?? [];
    const { stderr } = await run(`for verb in ${verbs.join(' ')}; do ${command} $verb; done`);
    expect(stderr.match(/(?<=')\S+(?=' is not simulated)/g)).toEqual(verbs);
  },
);

test.each([
  ['dmesg 5', "dmesg: bad usage\nTry 'dmesg --help' for more information.\n"],
  ['dmesg -l wran', "dmesg: unknown level 'wran'\n"],
  ['du -d x', "du: invalid maximum depth ‘x’\nTry 'du --help' for more information.\n"],
  ['journalctl --lines=x', "Failed to parse lines 'x'\n"],
  ['systemctl kill -s FOO sshd', 'Failed to parse signal string "FOO".\n'],
  ['systemctl -t servce', "Unknown unit type or load state 'servce'.\nUse -t help to see a list of allowed values.\n"],
  [
    'date --rfc-3339=x',
    "date: invalid argument ‘x’ for ‘--rfc-3339’\nValid arguments are:\n  - ‘date’\n  - ‘seconds’\n  - ‘ns’\nTry 'date --help' for more information.\n",
  ],
])('%s gets the real error', async (line, stderr) => {
  expect(await run(line)).toMatchObject({ stdout: '', stderr, status: 1 });
});
