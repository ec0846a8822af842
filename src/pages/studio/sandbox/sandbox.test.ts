import { describe, expect, it } from 'vitest';
import { gradableLab } from '../../../authoring/partial-lab';
import { stepsOf } from '../../../authoring/script-text';
import type { Fault } from '../../../faults/fault';
import { injectFault } from '../../../faults/inject';
import { startWorld } from '../../../lab/worlds/worlds';
import { TerminalSession } from '../../../shell/terminal';
import { Simulation } from '../../../simulation/simulation';
import { Recorder } from './recorder';
import { recordingToScript } from './recording-to-script';
import { testGoals } from './tester';

const CLUSTER = 'after-first-cluster';

/** Types the lines on node1 and injects the faults, with a pause after each. Returns the recorded script. */
async function recorded(world: string, ...lines: (string | Fault)[]) {
  const start = await startWorld(world, 1);
  const simulation = Simulation.ofFork(start);
  const recorder = new Recorder(start);
  recorder.listen(simulation);
  const terminal = new TerminalSession(simulation.processes, { machine: 'node1', columns: 80, rows: 24, output() {} });
  for (const line of ['', ...lines]) {
    if (typeof line === 'string') terminal.input(`${line}\r`);
    else {
      recorder.recordFault(line, simulation.world);
      simulation.runtime.transact((draft) => injectFault(draft, line));
    }
    await simulation.runtime.run(simulation.world.now + 40_000);
  }
  return recordingToScript(start, recorder.steps, 'en', true);
}

const commands = (script: string) =>
  stepsOf(script).map(({ user, machine, command }) => `${user}@${machine} ${command}`);

describe('recording', () => {
  it('comments out failed and read-only commands', async () => {
    const looks = [
      'pcs status',
      'pcs config',
      'ls /',
      'ping -c1 node2',
      'systemctl status pcsd',
      'firewall-cmd --list-all',
      'lsblk',
    ];
    const script = await recorded(CLUSTER, ...looks, 'pcs resorce', 'ping node2', '\x03', 'pcs node standby');
    expect(commands(script)).toEqual(['root@node1 pcs node standby']);
    expect(script).toContain('# This failed:\n# node1# pcs resorce\n');
    expect(script).toContain('# This changed nothing:\n# node1# pcs status\n');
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
    expect(commands(script).at(-1)).toMatch(/^root@node1 sleep \d+; crm_mon/);
  });

  it('keeps a fault that commands follow, and its repair, at their times', async () => {
    const cut: Fault = { kind: 'link', from: 'node1', cut: true };

    expect(await recorded('ready', cut, 'touch a', { kind: 'heal' })).toBe(
      'wait# 40\nfault# {kind: link, from: node1, cut: true}\nwait# 40\nnode1# touch a\nwait# 40\nfault# {kind: heal}\n',
    );
  });

  it("leaves a fault after a solution's last command for the test", async () => {
    const off: Fault = { kind: 'power', machine: 'node2', action: 'off' };
    const script = await recorded('ready', 'touch a', off, 'sleep 5', 'ls', { ...off, action: 'on' });

    expect(commands(script)).toEqual(['root@node1 touch a']);
    expect(script).toContain('make a test of it:\n# fault# {kind: power, machine: node2, action: off}\n');
  });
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
