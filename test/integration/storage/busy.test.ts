import { beforeAll, describe, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

/** /dev/vg/data is mounted on /data of node1. */
let mounted: World;

beforeAll(async () => {
  const simulation = new Simulation(await startWorld('san', 1));
  await simulation.command('node2', 'dnf -y install nfs-utils');
  const { status } = await simulation.command(
    'node1',
    `dnf -y install lsof psmisc nfs-utils targetcli httpd nginx mariadb-server && vgcreate vg /dev/sdb && lvcreate -L512M -n data vg && mkfs.xfs /dev/vg/data &&
     mkdir /data && mount /dev/vg/data /data && mkdir /data/sub && echo text > /data/file`,
  );
  expect(status).toBe(0);
  mounted = simulation.world;
}, 60_000);

function session() {
  const simulation = new Simulation(mounted);
  return async (line: string, machine = 'node1') => {
    const { stdout, stderr, status } = await simulation.command(machine, line, { limit: 300_000 });
    return { text: stdout + stderr, status };
  };
}

const background = (command: string) => `${command} >/dev/null 2>&1 & sleep 1`;
const BUSY = { text: 'umount: /data: target is busy.\n', status: 32 };
const KILL = 'fuser -km /data; sleep 1';

describe('a mount is busy', () => {
  test.each([
    ['a working directory', background('(cd /data/sub; sleep 999)'), KILL],
    ['a working directory behind a link', background('ln -s /data/sub /link; (cd /link; sleep 999)'), KILL],
    ['an inherited descriptor', background('sleep 999 3</data/file'), KILL],
    ['an open directory', background('sleep 999 3</data/sub'), KILL],
    ['tail -f', background('tail -f /data/file'), KILL],
    ['a lock', background('flock /data/lock sleep 999'), KILL],
    ['a running script', background('echo "sleep 999" > /data/run; chmod +x /data/run; /data/run'), KILL],
    ['a mount below it', 'mount -t tmpfs none /data/sub', 'umount /data/sub'],
    ['a loop device', 'truncate -s 8M /data/disk; losetup /dev/loop0 /data/disk', 'losetup -d /dev/loop0'],
    ['a swap file', 'fallocate -l 16M /data/swap; mkswap /data/swap; swapon /data/swap', 'swapoff /data/swap'],
    ['a backstore', 'targetcli backstores/fileio create a /data/lun 8M', 'targetcli backstores/fileio delete a'],
  ])('with %s, until that is gone', async (_, hold, release) => {
    const run = session();
    await run(hold);
    expect(await run('umount /data')).toEqual(BUSY);
    await run(release);
    expect(await run('umount /data')).toEqual({ text: '', status: 0 });
  });

  const unit = (output: string) => `systemd-run -q -u idle -p StandardOutput=${output} sleep 999`;

  test.each([
    ['httpd', 'echo "CustomLog /data/log common" > /etc/httpd/conf.d/log.conf; systemctl start httpd'],
    [
      'mariadbd',
      'chmod 777 /data; sed -i "s|^log-error=.*|log-error=/data/log|" /etc/my.cnf.d/*; systemctl start mariadb',
    ],
    [
      'rsyslogd',
      'echo "local3.* /data/log" > /etc/rsyslog.d/a.conf; systemctl restart rsyslog; logger -p local3.info a',
    ],
    ['sleep', unit('append:/data/log')],
    ['sleep', unit('file:/data/log')],
    ['python3', background(`python3 -c 'import time; f = open("/data/log", "w"); time.sleep(999)'`)],
    ['dd', background('sleep 999 | dd of=/data/log')],
  ])('while %s has a file open: %s', async (name, hold) => {
    const run = session();
    await run(hold);
    expect(await run('umount /data')).toEqual(BUSY);
    expect((await run('lsof /data')).text).toMatch(new RegExp(`^${name} .* \\dw +REG .* /data/log$`, 'm'));
    expect((await run('fuser -vm /data 2>&1')).text).toContain(`F.... ${name}`);
    await run('kill $(lsof -t /data); sleep 3');
    expect(await run('umount /data')).toEqual({ text: '', status: 0 });
  });

  test.each(['httpd', 'nginx'])('while %s runs with its log directory on it', async (name) => {
    const run = session();
    await run(`mount /dev/vg/data /var/log/${name}; systemctl start ${name}`);
    expect((await run(`umount /var/log/${name}`)).status).toBe(32);
    expect((await run(`systemctl stop ${name}; umount /var/log/${name}`)).status).toBe(0);
  });

  test('but not with files that Python has closed or dropped', async () => {
    const run = session();
    const script = 'import time\nopen("/data/file").read()\nwith open("/data/file") as f: f.read()\ntime.sleep(999)';
    await run(background(`python3 -c '${script}'`));
    expect(await run('pidof -s python3 >/dev/null && umount /data')).toEqual({ text: '', status: 0 });
  });

  const EXPORT = `echo '/data/sub *(rw)' > /etc/exports; systemctl start nfs-server; firewall-cmd --add-service=nfs`;

  test.each(['exportfs -ua', 'exportfs -f', 'systemctl stop nfs-server'])(
    'once a client has used its export, until %s',
    async (release) => {
      const run = session();
      await run(EXPORT);
      expect((await run('mount node1:/data/sub /mnt && ls /mnt && umount /mnt', 'node2')).status).toBe(0);
      expect(await run('umount /data')).toEqual(BUSY);
      expect((await run('lsof /data')).text).toBe('');
      expect((await run('fuser -vm /data 2>&1')).text).toContain('kernel knfsd /data/sub');
      await run(release);
      expect((await run('umount /data')).status).toBe(0);
    },
  );

  test('but not with an export that nobody has used, or a file that was closed', async () => {
    const run = session();
    await run(EXPORT);
    expect(await run('exec 3>/data/log; exec 3>&-; echo a > /data/file; cat /data/file; umount /data')).toEqual({
      text: 'a\n',
      status: 0,
    });
  });

  test('for a read-only remount only while a file is open for writing', async () => {
    const run = session();
    expect((await run('mount -o remount,ro /data 3>/data/log')).text).toContain('mount point is busy');
    expect((await run('mount -o remount,ro /data 3</data/log')).status).toBe(0);
  });
});

describe('a device is in use', () => {
  test('while a process that inherited it has it open', async () => {
    const run = session();
    await run(`umount /data; exec 3</dev/vg/data; ${background('sleep 999')}`);
    expect((await run('lsof /dev/vg/data')).text).toMatch(/^sleep +\d+ +root +3r +BLK +253,0 +0t0 .* \/dev\/dm-0$/m);
    expect((await run('lvchange -an vg/data')).text).toContain('in use');
    expect((await run('fuser -k /dev/vg/data; sleep 1; lvchange -an vg/data')).status).toBe(0);
  });

  test('while the shell has it open, even if it is closed for one command', async () => {
    const { text } = await session()('umount /data; exec 7</dev/vg/data; lvchange -an vg/data 7<&-');
    expect(text).toContain('in use');
  });

  test('after a lazy unmount, until the last process has left', async () => {
    const run = session();
    await run(`${background('(cd /data; sleep 20)')}; umount -l /data`);
    expect((await run('lvchange -an vg/data')).status).toBe(5);
    expect((await run('mkfs.xfs -f /dev/vg/data')).text).toContain('busy');
    expect((await run('sleep 20; lvchange -an vg/data')).status).toBe(0);
  });
});

test('lsof and fuser find a holder by the mount point or by the device, and not on a file system below', async () => {
  const run = session();
  await run(
    `mount -t tmpfs none /data/sub; ${background('sleep 999 3>/data/sub/other')}; ${background('tail -f /data/file')}`,
  );
  const tail = (await run('pidof tail')).text.trim();
  for (const command of [
    'lsof -t /data',
    'lsof -t /dev/vg/data',
    'lsof -t -a -c tail +d /data',
    'fuser -m /data/file 2>/dev/null',
  ])
    expect((await run(command)).text.trim(), command).toBe(tail);
});

test('a unit fails if its output file cannot be opened', async () => {
  const { text } = await session()(
    'systemd-run -q -u idle -p StandardOutput=file:/no/log sleep 9; sleep 1; systemctl show -p ExecMainStatus --value idle',
  );
  expect(text).toBe('209\n');
});

test('lsof says that +L is not simulated', async () => {
  expect(await session()('lsof +L1')).toEqual({ text: 'lsof: option +L1 is not simulated\n', status: 1 });
});
