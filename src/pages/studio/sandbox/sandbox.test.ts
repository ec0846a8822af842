import { describe, expect, it } from 'vitest';
import type { LabFiles } from '../../../lab/format/files';
import { problemText } from '../../../lab/format/problem';
import { readLab } from '../../../lab/format/read-lab';
import { grade } from '../../../lab/grading/goals';
import { checkLab } from '../../../lab/prover/check';
import { followHints } from '../../../lab/prover/follow-hints';
import { aftermath, play } from '../../../lab/prover/play';
import { labWorld } from '../../../lab/worlds/lab-world';
import { startWorld } from '../../../lab/worlds/worlds';
import { TerminalSession } from '../../../shell/terminal';
import { parseScript } from '../../../simulation/scripts/script';
import { Simulation } from '../../../simulation/simulation';
import { addProposals } from '../add-proposals';
import { findBuiltInLab } from '../built-in';
import { blankLab } from '../drafts/blank';
import { stepsOf } from '../script-text';
import { gradableLab, setupOnlyLab } from './partial-lab';
import { propose } from './proposals';
import { Recorder } from './recorder';
import { recordingToScript } from './recording-to-script';
import { testGoals } from './tester';
import { proposeTolerated } from './tolerated';

const CLUSTER = 'after-first-cluster';

/** Types the lines on node1 with a pause after each, and returns the recorded script. */
async function recorded(world: string, ...lines: string[]) {
  const start = await startWorld(world, 1);
  const simulation = Simulation.ofFork(start);
  const recorder = new Recorder(start);
  recorder.listen(simulation);
  const terminal = new TerminalSession(simulation.processes, { machine: 'node1', columns: 80, rows: 24, output() {} });
  for (const line of ['', ...lines]) {
    terminal.input(`${line}\r`);
    await simulation.runtime.run(simulation.world.now + 40_000);
  }
  return recordingToScript(start, recorder.steps, 'en');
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
});

async function proposedLab(world: string, solution: string, before?: string) {
  const blank: LabFiles = { ...blankLab(world), ...(before && { 'before.sh': before }) };
  const start = await labWorld(readLab(null, setupOnlyLab(blank)), 1, findBuiltInLab);
  const steps = stepsOf(solution);
  const advised = (await propose(start, start, steps)).filter((proposal) => proposal.recommended);
  const files = {
    ...blank,
    'solution.sh': solution,
    'lab.yaml': addProposals(blank['lab.yaml'] ?? '', advised, steps, await proposeTolerated(start, steps)) ?? '',
  };
  return { start, files, names: advised.map(({ name }) => name) };
}

describe('proposed goals', () => {
  it.each([
    {
      world: 'ready',
      solution: `node1# dnf -y install httpd
node1# systemctl enable --now httpd
node1# echo "it's 안녕" > /var/www/html/index.html
node1# systemctl stop chronyd
node2# systemctl stop chronyd
node2# useradd kim`,
      names: [
        'package httpd',
        'httpd active',
        'httpd enabled',
        'file /var/www/html/index.html',
        'not chronyd active',
        'file /etc/passwd',
      ],
    },
    {
      world: CLUSTER,
      solution: `node1# pcs resource create my-ip IPaddr2 ip=192.168.90.200
node1# pcs constraint location my-ip prefers node2.example.com=50
node1# pcs property set stonith-enabled=false`,
      names: ['resource my-ip', 'my-ip ip', 'location-my-ip-node2.example.com-50', 'stonith-enabled', 'my-ip runs'],
    },
  ])('make a lab in $world that is proved, hints and all', async ({ world, solution, names }) => {
    const lab = await proposedLab(world, solution);
    expect.soft(lab.names).toEqual(names);
    const { findings, holds } = await checkLab(lab.files, { find: findBuiltInLab });
    expect(findings.flatMap(({ problems }) => problems.map((problem) => problemText(problem, 'en')))).toEqual([]);
    expect(holds).toBe(true);
  });

  it("of a repair don't tell the cure, and are proved with the recorder's looks and clean-ups", async () => {
    const { files } = await proposedLab(
      'after-web',
      `node1# pcs resource update web state=/run/web.state
node1# cat > /etc/motd <<'EOF'\nopen\nEOF
node1# pcs resource cleanup
node1# sleep 20; pcs resource`,
      'node1# echo closed > /etc/motd; pcs resource update web state=/tmp/web.state',
    );
    const { goals, hints } = readLab(null, files);
    expect(goals.map(({ text }) => text.en)).toEqual([
      'web is configured correctly.',
      'node1: /etc/motd is set up correctly.',
      'web keeps running.',
    ]);
    expect(hints.at(-1)?.diagnosis.en).toBe('/etc/motd has to be edited.');
    const { findings } = await checkLab(files, { find: findBuiltInLab });
    expect(findings.flatMap(({ problems }) => problems.map((problem) => problemText(problem, 'en')))).toEqual([]);
  });

  it('compare by meaning, cover operations, and lead on from a mistyped id', async () => {
    const solution = `node1# pcs resource meta web failure-timeout=120s
node1# pcs resource create vip2 IPaddr2 ip=192.168.90.222 op monitor interval=5s
node1# pcs constraint colocation add vip2 with web`;
    const { files, start } = await proposedLab('after-web', solution);
    const lab = readLab(null, files);
    const endWith = async (from: string, to: string) =>
      aftermath((await play(lab, start, parseScript(solution.replace(from, to)))).at(-1)!);
    const unmet = async (from: string, to: string) =>
      (await grade(lab, await endWith(from, to))).flatMap(({ goal, verdict }) => (verdict === 'met' ? [] : goal));
    expect(await unmet('120s', '2min')).toEqual([]);
    expect(await unmet('constraint colocation add vip2 with web', 'resource group add both web vip2')).toEqual([]);
    expect(await unmet('120s', '2s')).toEqual(['web-configured']);
    expect(await unmet(' op monitor interval=5s', '')).toEqual(['vip2-monitor']);
    expect(await followHints(lab, await endWith('vip2', 'vipp2'), 0)).toEqual({ typed: 3, stuck: null });
  });

  it('are empty after read-only commands', async () => {
    const start = await startWorld(CLUSTER, 1);
    expect(await propose(start, start, stepsOf('node1# pcs status'))).toEqual([]);
  });

  it('are tested with the facts that fail them, and the hint that is due', async () => {
    const { files, start } = await proposedLab('ready', 'node1# hostnamectl set-hostname web1\nnode2# echo a > b');
    const lab = gradableLab({ ...files, 'solution.sh': 'half a li' });
    const [name, file] = lab ? await testGoals(lab, start) : [];
    expect(name?.checks[0]?.evidence.en).toBe('machines.node1.hostname = "node1.example.com"');
    expect([name?.hints[0]?.given, file?.hints[0]?.given]).toEqual([true, false]);
  });
});
