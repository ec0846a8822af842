import { beforeAll, beforeEach, expect, test } from 'vitest';
import { pendingWorkIn } from '../../../src/engine/exam/pending-work';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { TerminalSession } from '../../../src/shell/terminal';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

// The prompts and questions are those of crmsh 4.4.1 on a pseudo-terminal.
const PROMPT = 'crm(live/node1.example.com)';
const NODES = 'node1.example.com node2.example.com';

let start: World;
let installation: string;
let simulation: Simulation;
let terminal: TerminalSession;
let screen = '';

beforeAll(async () => {
  const setup = new Simulation(await startWorld('ready', 1));
  await setup.command(
    'node1',
    `pcs host auth -u hacluster -p centos ${NODES}; pcs cluster setup pair ${NODES} --start --wait=60
    pcs property set stonith-enabled=false; pcs resource create app ocf:heartbeat:Dummy`,
  );

  installation = (await setup.command('node1', 'dnf -y install crmsh')).stderr;
  start = setup.world;
}, 120_000);

beforeEach(async () => {
  simulation = Simulation.ofFork(start);
  const output = (text: string) => {
    screen += text;
  };
  terminal = new TerminalSession(simulation.processes, { machine: 'node1', columns: 200, rows: 40, output });
  await type('');
});

/** Types each input in turn, and returns what the last one printed. */
async function type(...inputs: string[]): Promise<string> {
  for (const keys of inputs) {
    screen = '';
    terminal.input(keys);
    await simulation.runtime.run(simulation.world.now + 5000);
  }
  return screen.replace(/\x1b\[[\d;?]*[a-zA-Z]|\r/g, '');
}

const resources = async () => (await simulation.command('node2', 'pcs resource')).stdout;

test('dnf says that real CentOS lacks the package', () => {
  expect(installation).toContain("quorate: real CentOS doesn't ship crmsh.");
});

test('the prompt shows the level and the CIB', async () => {
  expect(await type('crm\r', 'res\r')).toContain(`INFO: "res" is accepted as "resource"\n${PROMPT}resource# `);
  expect(await type('cd ../node\r')).toContain(`${PROMPT}node# `);
  expect(await type('up\r', 'cib new draft\r')).toContain('crm(draft/node1.example.com)# ');
  expect(await type('\x04')).toContain('bye\n');
});

test.each(['crm ', 'crm\r'])('Tab completes levels, commands and ids after %j', async (opening) => {
  await type(opening, 'reso\t', 'sto\t', 'a\t', '\r');

  expect(await resources()).toContain('Stopped (disabled)');
});

test.each(['up\r', 'quit\r', '\x03', '\x04'])('leaving with %j offers to commit', async (keys) => {
  await type('crm configure\r', 'primitive extra \\\r', 'Dummy\r');
  expect(await type(keys)).toContain('There are changes pending. Do you want to commit them (y/n)? ');
  expect(await type('x\r')).toContain('(y/n)? ');
  expect(await resources()).not.toContain('extra');

  await type('y\r');
  expect(await resources()).toContain('extra');
});

test('a fencing that is declined is not requested', async () => {
  expect(await type('crm node fence node2.example.com\r')).toContain('fence node2.example.com (y/n)? ');
  expect(await type('n\r', 'cibadmin -Q | grep -c terminate\r')).toContain('\n0\n');
});

test('help explains a command, and a missing one is told from a typo', async () => {
  expect(await type('crm help resource move\r')).toContain('move <rsc> [<node>] [<lifetime>] [force]');
  expect(await type('crm history\r')).toContain("'history' is not simulated");
  expect(await type('crm constructor\r')).toContain('ERROR: constructor: No such command');
});

test('changes are pending work until they are committed', async () => {
  await type('crm configure\r', 'show\r');
  expect(pendingWorkIn(simulation.processes)).toEqual([]);

  await type('primitive extra Dummy\r', 'ra\r');
  expect(pendingWorkIn(simulation.processes)).toEqual([{ kind: 'uncommitted', machine: 'node1' }]);
  expect(simulation.editorTexts()).toMatchObject([{ recovery: null }]);

  await type('up\r', 'commit\r');
  expect(pendingWorkIn(simulation.processes)).toEqual([]);
  expect(simulation.editorTexts()).toEqual([]);
});
