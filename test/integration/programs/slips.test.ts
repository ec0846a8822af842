import { beforeAll, describe, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

let world: World;

beforeAll(async () => {
  const simulation = new Simulation(await startWorld('ready', 1));
  const nodes = 'node1.example.com node2.example.com';
  await simulation.command(
    'node1',
    `mkdir -p /root/w/d; echo keep > /root/w/f; pcs host auth -u hacluster -p centos ${nodes} &&
     pcs cluster setup duo ${nodes} --start --wait=90 && pcs property set stonith-enabled=false`,
  );
  world = simulation.closed();
}, 60_000);

async function run(command: string): Promise<string> {
  const { stdout } = await Simulation.ofFork(world).command('node1', `cd /root/w; { ${command}; } 2>&1; echo "rc $?"`);
  return stdout;
}

describe('the empty path', () => {
  test('is nothing for rm -rf to remove', async () => {
    expect(await run('rm -rf "$UNSET" && ls /root/w')).toBe('d\nf\nrc 0\n');
  });

  // Messages as GNU's tools print them.
  test.each([
    ['rmdir -p ""', "rmdir: failed to remove ''", 1],
    ['ls -ld ""', "ls: cannot access ''", 2],
    ['chmod -R 700 ""', "chmod: cannot access ''", 1],
    ['mv "" d', "mv: cannot stat ''", 1],
    ['mkdir -p ""', 'mkdir: cannot create directory ‘’', 1],
    ['ln -s "" l', "ln: failed to create symbolic link 'l' -> ''", 1],
    ['find "" -delete', 'find: ‘’', 1],
    ['cat ""', "cat: ''", 1],
    ['df ""', "df: ''", 1],
    ['tar -C "" -cf a.tar f', 'tar: : Cannot open', 2],
  ])('names no file in %s', async (command, message, status) => {
    const output = await run(command);
    expect(output).toContain(`${message}: No such file or directory\n`);
    expect(output).toContain(`rc ${status}\n`);
  });

  test('leaves cd where it is', async () => {
    expect(await run('cd ""; pwd')).toBe('/root/w\nrc 0\n');
  });
});

describe.each(['constructor', 'valueOf', '__proto__'])('the name %s', (name) => {
  test.each([
    'rpm -q NAME',
    'dnf -y remove NAME',
    'printenv NAME',
    'ps -o NAME',
    'ps --sort NAME',
    'journalctl -p NAME',
    'sort --sort=NAME f',
    'firewall-cmd --zone=NAME --list-all',
    'firewall-cmd --add-service=NAME',
    'firewall-cmd --info-ipset=NAME',
    'firewall-cmd --permanent --service=NAME --add-port=1/tcp',
    'firewall-cmd --permanent --info-policy=NAME',
    'attrd_updater -n NAME -Q',
  ])('is as unknown as any other to %s', async (command) => {
    const ordinary = await run(command.replace('NAME', 'nosuch'));
    expect(await run(command.replace('NAME', name))).toBe(ordinary.replaceAll('nosuch', name));
  });
});

test.each(['constructor', 'hasOwnProperty', '__proto__'])(
  'a resource called %s starts, moves and goes',
  async (name) => {
    const output = await run(
      `pcs resource create ${name} ocf:pacemaker:Dummy --wait && pcs resource ban ${name} --wait &&
     pcs resource refresh ${name} && pcs resource delete ${name}`,
    );
    expect(output).toMatch(/running on node 'node1.*running on node 'node2.*rc 0\n$/s);
  },
);

test.each([
  ['dd if=f of=o iflag=direct,x', 'dd: invalid input flag: ‘x’', 1],
  ['dd if=f of=o oflag=dsnyc', 'dd: invalid output flag: ‘dsnyc’', 1],
  ['dd if=f of=o status=non', 'dd: invalid status level: ‘non’', 1],
  ['dd if=f conv=ucase,lcase', 'dd: cannot combine lcase and ucase', 1],
  ['dd if=f of=o iflag=fullblock oflag=direct,dsync status=progress', '0+1 records out', 0],
  ['stonith_admin -d node2.example.com --index 1st', 'Cannot parse integer value “1st” for --index', 64],
  ['stonith_admin -B node2.example.com --timeout soon', 'Cannot parse integer value “soon” for --timeout', 64],
  ['useradd -d "" a', "useradd: invalid home directory ''", 3],
  ['useradd -d /etc/passwd/a a', 'useradd: cannot create directory /etc/passwd/a', 12],
  ['useradd a; usermod -m -d "" a', 'usermod: : No such file or directory', 1],
  ['mktemp -p ""', '/tmp/tmp.', 0],
  ['ps --sort=-cpus', 'error: unknown', 1],
  ['firewall-cmd --permanent --service=htp --add-port=1/tcp', 'INVALID_SERVICE', 101],
])('%s has its values checked', async (command, message, status) => {
  const output = await run(command);
  expect(output).toContain(message);
  expect(output).toContain(`rc ${status}\n`);
});

test.each([
  ['ln -sfn other current', 'other\n'],
  ['ln -sf other current', 'd\nother\n'],
  ['ln -sfn other current/', 'd\nother\n'],
  ['ln -sfn other d', 'd\nother\n'],
])('only -n replaces a link to a directory: %s', async (command, output) => {
  expect(await run(`ln -s d current; ${command}; readlink current; ls d`)).toBe(`${output}rc 0\n`);
});

test('a cluster with fencing enabled and no fence device still stops', async () => {
  const running = 'pcs resource create web ocf:pacemaker:Dummy --wait && pcs property set stonith-enabled=true';
  expect(await run(`${running} && timeout 60 pcs cluster stop --all`)).toMatch(/rc 0\n$/);
});

test('a cleanup has a resource probed again where its agent was missing', async () => {
  const agent = '/usr/lib/ocf/resource.d/shop/till';
  const create = 'pcs node standby node2.example.com; pcs resource create till ocf:shop:till --force; sleep 10';
  const install = `mkdir /usr/lib/ocf/resource.d/shop; cp /usr/lib/ocf/resource.d/heartbeat/Dummy ${agent}`;
  const output = await run(`${create}; ${install}; pcs resource cleanup; sleep 10; pcs resource`);
  expect(output).toMatch(/till.*Started node1/);
});

test('a move does not revive a deleted monitor of the role Stopped', async () => {
  const steps = ['create d ocf:heartbeat:Dummy', 'op add d monitor interval=45s role=Stopped', 'op delete d monitor'];
  const prepared = steps.map((step) => `pcs resource ${step}; sleep 5`).join('; ');
  expect(await run(`${prepared}; timeout 60 pcs resource move d`)).toMatch(/is running on node.*\nrc 0\n$/);
});
