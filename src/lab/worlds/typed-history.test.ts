import { expect, test } from 'vitest';
import { TerminalSession } from '../../shell/terminal';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import { readLab } from '../format/read-lab';
import { tinyLab } from '../grading/testing';
import { labWorld } from './lab-world';
import { startWorld } from './worlds';

const UP = '\x1b[A';
const SEARCH = '\x12';

/** Types each line in one terminal. Returns what it showed, and the world after it was closed. */
async function session(start: World, machine: string, ...lines: string[]) {
  const simulation = Simulation.ofFork(start);
  let screen = '';
  const output = (text: string) => {
    screen += text;
  };
  const terminal = new TerminalSession(simulation.processes, { machine, columns: 200, rows: 24, output });

  for (const line of ['', ...lines]) {
    terminal.input(`${line}\r`);
    await simulation.runtime.run(simulation.world.now + 30_000);
  }
  return { screen, world: simulation.closed() };
}

const INSTALL = 'dnf -y install targetcli';

async function authorsWorld(): Promise<World> {
  const lines = [INSTALL, 'true secret-1', 'useradd kim', 'su - kim', 'true secret-2', 'exit'];
  const first = await session(await startWorld('ready', 1), 'node1', ...lines, 'targetcli', 'secret-3', 'exit');
  const last = await session(first.world, 'host', 'virsh', 'secret-4', 'quit', 'virsh snapshot-create-as node1 old');
  return last.world;
}

const authored = await authorsWorld();

function startOf(files: Record<string, string>, world: string): Promise<World> {
  const lab = readLab(null, { ...tinyLab(undefined, { world }).files, ...files });
  return labWorld(lab, 1, async () => lab);
}

const exportedStart = () => startOf({ 'start.json': JSON.stringify(authored) }, 'start.json');

const RECALLS = ['history', `${SEARCH}secret\x03`, 'su - kim', 'history', 'exit', 'targetcli', `${UP}${UP}`, 'exit'];

test("a lab's start has nothing that its author typed, even in a snapshot", async () => {
  const start = await exportedStart();

  expect(authored.machines.node1?.snapshots).toHaveLength(1);
  expect(JSON.stringify(start)).not.toMatch(/secret-\d/);
  expect((await session(start, 'node1', ...RECALLS)).screen).not.toMatch(/secret-\d/);
});

test("a set-up script may still remove the author's history itself", async () => {
  const before = 'node1# rm /root/.bash_history /root/.targetcli/history.txt\n';
  const start = await startOf({ 'start.json': JSON.stringify(authored), 'before.sh': before }, 'start.json');

  expect((await session(start, 'node1', 'ls .bash_history')).screen).toContain('No such file');
});

test('a set-up script leaves no history, apart from one that it writes on purpose', async () => {
  const before = `node1# ${INSTALL}; useradd kim; true secret-1
kim@node1$ true secret-2
node1# su - kim <<'EOF'
true secret-3
EOF
node1# targetcli <<'EOF'
pwd secret-4
EOF
node2# echo clue >> .bash_history
`;
  const start = await startOf({ 'before.sh': before }, 'ready');

  expect(JSON.stringify(start)).not.toMatch(/secret-\d/);
  expect((await session(start, 'node2', 'history')).screen).toContain('clue');
});
