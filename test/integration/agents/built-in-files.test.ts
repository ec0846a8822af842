import { describe, expect, test } from 'vitest';
import { AGENT_CHECKS } from '../../../src/agents/files/checks';
import { agentScripts } from '../../../src/agents/files/scripts';
import { families } from '../../../src/programs/families';
import { TerminalSession } from '../../../src/shell/terminal';
import { INSTALL } from '../machines';
import { install, trio } from '../trio';

const AGENTS = '/usr/lib/ocf/resource.d';
const IPADDR2 = `${AGENTS}/heartbeat/IPaddr2`;
const COPY = `${AGENTS}/local/Address`;
const ADDRESS = '192.168.90.60';

/** One active node, and the notices that its prompt would show. */
async function node() {
  const cluster = await trio();
  await cluster.sh(`pcs node standby node2 node3; mkdir ${AGENTS}/local; ${INSTALL} fence-agents-virsh`);
  const { simulation } = cluster;
  const notices = () => simulation.processes.notices.take(simulation.world);
  notices();
  return { ...cluster, notices };
}

async function expectWorks(sh: (command: string) => Promise<string>, agent: string): Promise<void> {
  expect(await sh(`pcs resource create vip ${agent} ip=${ADDRESS} --wait; ip -br address`)).toContain(`${ADDRESS}/24`);
  expect(await sh('pcs resource disable vip --wait; ip -br address')).not.toContain(ADDRESS);
}

test('exactly the simulated agents that have no script are described', async () => {
  const loaded = await Promise.all(families.flatMap(({ services = [] }) => services.map(({ load }) => load())));
  const simulated = loaded.flatMap(({ services }) => Object.keys(services.agents ?? {}));
  const scripts = Object.keys(agentScripts).map((name) => `ocf:${name.replace('/', ':')}`);

  expect([...Object.keys(AGENT_CHECKS), ...scripts].sort()).toEqual(simulated.sort());
});

test('a file says whether its program is simulated, and what the actions check', async () => {
  const { sh } = await node();

  expect(await sh(`cat ${IPADDR2}`)).toMatch(/IPaddr2 is simulated by Quorate.*# monitor +Checks that the address/s);
  expect(await sh(`cat ${AGENTS}/heartbeat/oracle`)).toContain('oracle is not simulated');
  expect(await sh('cat /usr/sbin/fence_virsh')).toMatch(/# off +Switches a plug off/);
  expect(await sh('cat /usr/sbin/pcs')).toContain('pcs is simulated by Quorate');
});

test('a file suggests debug-monitor only if its agent can be run by hand', async () => {
  const { sh } = await node();

  expect(await sh(`cat ${IPADDR2}`)).toContain('debug-monitor');
  expect(await sh(`cat ${AGENTS}/pacemaker/remote`)).not.toContain('debug-monitor');
});

test('a stop without the configuration leaves the server running, as the file says', async () => {
  const { sh } = await node();
  await sh(`${INSTALL} nginx`);

  const agent = `${AGENTS}/heartbeat/nginx`;
  const run = (action: string) => sh(`OCF_RESKEY_httpd=/usr/sbin/nginx ${agent} ${action} >&2; echo $?`);
  expect(await run('start')).toBe('0\n');

  await sh('mv /etc/nginx/nginx.conf /root');
  expect([await run('monitor'), await run('stop')]).toEqual(['7\n', '0\n']);
  expect(await sh('pgrep -a nginx')).toContain('master');
  expect(await sh(`tr -d '#' < ${agent} | tr -s ' \\n' ' '`)).toContain('it succeeds and ends nothing');
});

describe('an edit leaves an agent working', () => {
  test.each([
    [`sed -i 's/no such words/other words/' ${IPADDR2}`, false],
    [`sed -i.bak '/^#/d' ${IPADDR2}`, false],
    [`echo '# mine' >> ${IPADDR2}`, false],
    [`tar -C / -cf a.tar .${IPADDR2}; rm ${IPADDR2}; tar -C / -xf a.tar`, false],
    [`echo 'exit 0' >> ${IPADDR2}`, true],
    [`sed -i '2i exit 0' ${IPADDR2}`, true],
    [`sed -i '$d' ${IPADDR2}`, true],
    [`sed -i 's/IPaddr2/Other/g' ${IPADDR2}`, true],
    [`sed '1s/$/ -x/' ${IPADDR2} > new; cat new > ${IPADDR2}`, true],
  ])('%s', async (edit, isReported) => {
    const { sh, notices } = await node();
    await sh(edit);

    expect(notices().includes(`editing the built-in program ${IPADDR2} is not simulated`)).toBe(isReported);
    await expectWorks(sh, 'IPaddr2');
  });
});

describe('an agent that is saved from an editor keeps working', () => {
  test.each([
    ['vi', ['Go# mine', '\x1b', ':wq\r'], '# mine', false],
    ['vi', ['oexit 0', '\x1b', ':wq\r'], 'exit 0', true],
    ['nano', ['exit 0\r', '\x0f', '\r', '\x18'], 'exit 0', true],
  ])('%s with %j', async (editor, keys, line, isReported) => {
    const { sh, simulation, notices } = await node();
    const { runtime, processes } = simulation;
    await sh(`${INSTALL} nano`);

    let shown = '';
    const output = (text: string) => {
      shown += text;
    };
    const terminal = new TerminalSession(processes, { machine: 'node1', columns: 200, rows: 40, output });
    for (const input of ['', `${editor} ${IPADDR2}\r`, ...keys]) {
      terminal.input(input);
      await runtime.run(runtime.world.now + 500);
    }

    expect(await sh(`grep -cx '${line}' ${IPADDR2}`)).toBe('1\n');
    expect((shown + notices()).includes(`editing the built-in program ${IPADDR2} is not simulated`)).toBe(isReported);
    await expectWorks(sh, 'IPaddr2');
  });
});

test.each([
  `cp ${IPADDR2} ${COPY}`,
  `mv ${IPADDR2} ${COPY}`,
  `ln -s ${IPADDR2} ${COPY}`,
  `install ${IPADDR2} ${COPY}`,
  `cat ${IPADDR2} > ${COPY}; chmod +x ${COPY}`,
  `cp ${IPADDR2} ${COPY}; sed -i 's/heartbeat/local/; s/IPaddr2/Address/' ${COPY}`,
  `mv ${IPADDR2} /root/original; ${install(COPY, 'exec /root/original "$@"')}`,
])('another provider gets a working agent by %s', async (command) => {
  const { sh } = await node();
  await sh(command);

  await expectWorks(sh, 'ocf:local:Address');
});

test('a copy of an agent that runs commands works, and so does an agent that is given to a shell', async () => {
  const { sh } = await node();
  await sh(`cp ${AGENTS}/heartbeat/symlink ${AGENTS}/local/link`);

  expect(await sh('pcs resource create a ocf:local:link link=/srv/a target=/etc --wait >&2; readlink /srv/a')).toBe(
    '/etc\n',
  );
  expect(await sh(`OCF_RESKEY_ip=${ADDRESS} sh ${IPADDR2} monitor; echo $?`)).toBe('7\n');
});

test.each([
  ['/usr/sbin/pcs', 'pcs --version'],
  ['/usr/sbin/fence_virsh', 'pcs stonith describe fence_virsh'],
  ['/usr/bin/bash', 'bash -c "echo works"'],
])('%s outlasts edits', async (path, command) => {
  const { sh, notices } = await node();
  const facts = `stat -c %s ${path}; md5sum ${path}; ${command}`;
  const before = await sh(facts);

  expect(await sh(`sed -i 's/no such words//' ${path}; ${facts}`)).toBe(before);
  expect(notices()).toBe('');

  expect(before).toContain(await sh(`echo 'exit 1' >> ${path}; ${command}`));
  expect(await sh(`tail -1 ${path}`)).toBe('exit 1\n');
  expect(notices()).toContain(`${path} is not simulated`);
});

describe('a fence agent under a new name', () => {
  test('runs like the original', async () => {
    const { sh } = await node();
    await sh('cp /usr/sbin/fence_virsh /usr/sbin/fence_mine');

    expect(await sh('fence_mine -o metadata')).toBe(await sh('fence_virsh -o metadata'));
    expect(await sh('fence_mine -a 192.168.122.1 -l root -p centos -n node2 -o status')).toBe('Status: ON\n');
  });

  test('can be called by a script that has taken its place', async () => {
    const { sh } = await node();
    const metadata = await sh('fence_virsh -o metadata');
    await sh(`mv /usr/sbin/fence_virsh /root/original; ${install('/usr/sbin/fence_virsh', '/root/original "$@"')}`);

    expect(await sh('fence_virsh -o metadata')).toBe(metadata);
  });

  test.each(['cp', 'ln -s'])('is a device that fences after %s', async (copy) => {
    const { sh, bootOf } = await node();
    const boot = bootOf('node3');
    await sh(`${copy} /usr/sbin/fence_virsh /usr/sbin/fence_mine`);
    expect(await sh('pcs stonith list')).toContain('fence_mine');
    await sh('pcs stonith create mine fence_mine ip=192.168.122.1 username=root password=centos --wait');

    expect(await sh('pcs stonith fence node3 2>&1; sleep 60')).toContain('node3 fenced');
    expect(bootOf('node3')).not.toBe(boot);
  });
});

test('a script that replaces a program runs in its place', async () => {
  const { sh, notices } = await node();

  expect(await sh(`${install('/usr/sbin/pcs', 'echo mine')}; pcs`)).toBe('mine\n');
  expect(notices()).toBe('');
});
