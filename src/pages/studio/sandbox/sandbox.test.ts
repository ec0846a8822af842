import { describe, expect, it } from 'vitest';
import { gradableLab } from '../../../authoring/partial-lab';
import { runStep } from '../../../authoring/run-step';
import { stepsOf } from '../../../authoring/script-text';
import type { Fault } from '../../../faults/fault';
import { injectFault } from '../../../faults/inject';
import { startWorld } from '../../../lab/worlds/worlds';
import { TerminalSession } from '../../../shell/terminal';
import { Simulation } from '../../../simulation/simulation';
import { scenarioScript } from './recorded-script';
import { Recorder } from './recorder';
import { replay } from './replay';
import { testGoals } from './tester';

const CLUSTER = 'after-first-cluster';

/** Types the lines on node1 and injects the faults, with a pause after each. */
async function record(world: string, ...lines: (string | Fault)[]) {
  const start = await startWorld(world, 1);
  const simulation = Simulation.ofFork(start);
  const recorder = new Recorder(start);
  recorder.listen(simulation);
  const terminal = new TerminalSession(simulation.processes, { machine: 'node1', columns: 80, rows: 24, output() {} });
  for (const line of ['', ...lines]) {
    if (typeof line === 'string') terminal.input(line === '\x03' ? line : `${line}\r`);
    else {
      recorder.recordFault(line, simulation.world);
      simulation.runtime.transact((draft) => injectFault(draft, line));
    }
    await simulation.runtime.run(simulation.world.now + 40_000);
  }
  return recorder;
}

async function recorded(...args: Parameters<typeof record>): Promise<string> {
  const { start, steps } = await record(...args);
  return scenarioScript((await replay(start, steps)).lines);
}

const commands = (script: string) =>
  stepsOf(script).map(({ user, machine, command }) => `${user}@${machine} ${command}`);

describe('recording', () => {
  it('names the lines that differ in a file that is written whole', async () => {
    const write = (colour: string) => ['cat > /etc/paint <<EOF', 'size 1', `colour ${colour}`, 'EOF'];
    const { start, steps } = await record(CLUSTER, ...write('red'), ...write('blue'));
    const { lines } = await replay(start, steps);

    expect(lines.map(({ edit }) => edit)).toEqual([undefined, '/etc/paint\n- colour red\n+ colour blue']);
  });

  it('leaves out failed, interrupted and read-only commands', async () => {
    const looks = [
      'pcs status',
      'pcs config',
      'ls /',
      'ping -c1 node2',
      'systemctl status pcsd',
      'firewall-cmd --list-all',
      'lsblk',
    ];
    const { start, steps } = await record(
      CLUSTER,
      ...looks,
      'pcs resorce',
      'ping node2',
      '\x03',
      'sleep 99',
      '\x03',
      'pcs node standby',
    );
    const { lines } = await replay(start, steps);

    expect(scenarioScript(lines)).toBe('node1# pcs node standby\n');
    expect(lines.map(({ remark }) => remark)).toEqual([
      ...looks.map(() => 'looked'),
      'failed',
      'looked',
      'interrupted',
      undefined,
    ]);
  });

  it('gives each step its directory, variables and user', async () => {
    const lines = [
      'useradd kim',
      'A=1',
      'B=x$A',
      'cd /tmp',
      'touch $B',
      'su - kim',
      'touch own',
      'exit',
      'cd',
      'for i in 1 2',
      'do touch $i; done',
    ];
    expect(commands(await recorded('ready', ...lines))).toEqual([
      'root@node1 useradd kim',
      'root@node1 cd /tmp; A=1; B=x$A; touch $B',
      'kim@node1 touch own',
      "root@node1 bash <<'EOF'\nfor i in 1 2\ndo touch $i; done\nEOF",
    ]);
  });

  it('keeps answers, and what an editor wrote', async () => {
    const script = await recorded(
      'ready',
      'dnf install httpd',
      'n\x7fy',
      'vi note',
      'iEOF',
      'b\x1b',
      ':wq',
      'passwd',
      'a secret 77',
      'a secret 77',
    );
    expect(script).toBe(
      "node1# dnf install httpd <<'EOF'\ny\nEOF\nnode1# cat > /root/note <<'EOF_'\nEOF\nb\nEOF_\nnode1# passwd <<'EOF'\na secret 77\na secret 77\nEOF\n",
    );
  });

  it('waits where the author had to', async () => {
    const script = await recorded(
      CLUSTER,
      'pcs cluster stop',
      'pcs cluster start',
      'crm_mon -1 | grep -q "with quorum" && touch up',
    );
    expect(script).toMatch(/pcs cluster start\nwait# \d+\nnode1# crm_mon/);
  });

  it('keeps a fault that commands follow, and its repair, at their times', async () => {
    const cut: Fault = { kind: 'link', from: 'node1', cut: true };

    expect(await recorded('ready', cut, 'touch a', { kind: 'heal' })).toBe(
      'fault# {kind: link, from: node1, cut: true}\nwait# 40\nnode1# touch a\nwait# 40\nfault# {kind: heal}\n',
    );
  });

  it('takes a fault after a command for a test, unless the author says that it is damage', async () => {
    const off: Fault = { kind: 'power', machine: 'node2', action: 'off' };
    const { start, steps } = await record('ready', 'touch a', off, { ...off, action: 'on' }, { kind: 'heal' });
    const remarksOf = async (recording: typeof steps) =>
      (await replay(start, recording, 'after-a-command')).lines.map(({ remark }) => remark ?? 'kept');

    expect(await remarksOf(steps)).toEqual(['kept', 'test', 'looked', 'looked']);
    expect(await remarksOf(steps.slice(1, 3))).toEqual(['kept', 'kept']);
    expect(await remarksOf(steps.map((step) => ({ ...step, isTest: false })))).toEqual([
      'kept',
      'kept',
      'kept',
      'looked',
    ]);
  });

  it('keeps a failing command that has an effect, in a form that a set-up accepts', async () => {
    expect(await recorded('ready', 'touch a /missing/b')).toBe('node1# touch a /missing/b || true\n');
  });

  it('keeps what an editor has saved, while it is still open', async () => {
    expect(await recorded('ready', 'vi note', 'ia\x1b:w')).toBe("node1# cat > /root/note <<'EOF'\na\nEOF\n");
  });

  it('keeps the statements after a mistyped one', async () => {
    const session = ['mysql', 'craete database shop;', 'create database shop;', 'exit'];
    const { start, steps } = await record(
      'ready',
      'dnf -y install mariadb-server',
      'systemctl start mariadb',
      ...session,
    );
    const { world } = await replay(start, steps);
    const shown = await runStep(world, { machine: 'node1', user: 'root', command: 'mysql -e "show databases"' });

    expect(shown.stdout).toContain('shop');
  });

  it('keeps what a program did before Ctrl+C ended it', async () => {
    expect(await recorded('ready', 'cat > note', 'a', '\x03')).toBe("node1# cat > note <<'EOF'\na\nEOF\n");
  });

  it('does on the other machine what ssh and scp did with a password', async () => {
    const lines = ['ssh node2 "echo a > b"', 'yes', 'centos', 'echo c > note', 'scp note node2:/tmp/', 'centos'];

    expect(commands(await recorded('ready', ...lines))).toEqual([
      'root@node2 echo a > b',
      'root@node1 echo c > note',
      "root@node2 cat > /tmp/note <<'EOF'\nc\nEOF",
    ]);
  });

  it('keeps what visudo wrote', async () => {
    const script = await recorded('ready', 'EDITOR=vi visudo', 'Go# mine\x1b:wq');

    expect(script).toMatch(/^node1# cat > \/etc\/sudoers <<'EOF'\n.*# mine\nEOF\n$/s);
  });

  it('keeps what targetcli made of a completed line', async () => {
    const lines = ['dnf -y install targetcli', 'targetcli', '/backstores/ramd\t create scratch 1M', 'exit'];

    expect(await recorded('ready', ...lines)).toContain('node1# targetcli /backstores/ramdisk create scratch 1M\n');
  });
});

it('shows a check of behaviour as lab.yaml has it', async () => {
  const goals = 'goals: [{id: fencing, text: Fencing works., checks: [{fenceable: all}]}]';
  const lab = gradableLab({ 'lab.yaml': `id: a\nformat: 13\ntitle: A\nworld: ready\nmachines: [node1]\n${goals}` });
  const [goal] = lab ? await testGoals(lab, await startWorld('ready', 1)) : [];

  expect(goal?.checks[0]?.source).toBe('fenceable: all');
});

it('tests goals with the facts that fail them, and the hint that is due', async () => {
  const goal = (id: string) =>
    `  - {id: ${id}, text: A name., checks: [{holds: "machines.${id}.hostname == 'web'", otherwise: No.}]}`;
  const hint = (id: string) =>
    `  - {goal: ${id}, when: "${id === 'node1'}", nudge: Look., diagnosis: Rename., command: {machine: ${id}, type: hostname web}}`;
  const lines = [
    'id: draft',
    'format: 10',
    'title: Names',
    'world: ready',
    'machines: [node1]',
    'goals:',
    goal('node1'),
    goal('node2'),
    'hints:',
    hint('node1'),
    hint('node2'),
  ];
  const lab = gradableLab({ 'lab.yaml': lines.join('\n'), 'solution.sh': 'half a li' });
  const [first, second] = lab ? await testGoals(lab, await startWorld('ready', 1)) : [];
  expect(first?.checks[0]?.evidence.en).toBe('machines.node1.hostname = "node1.example.com"');
  expect([first?.hints[0]?.given, second?.hints[0]?.given]).toEqual([true, false]);
});
