import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { typeInContainers, typeInVirtualMachine } from '../../tools/recorder/transcripts';
import { ENVIRONMENT, unlessSame } from './play';
import { parseStart, starts } from './starts';
import type { Example, ExampleStep, Output } from './transcript';

type Step = Pick<ExampleStep, 'machine' | 'command'>;

const NODES = ['node1', 'node2', 'node3'];

/** The starts that real machines can stand in for: what types on them, and their names. */
const REAL_MACHINES = new Map([
  ['alone', { type: typeInContainers, machines: ['node1'] }],
  ['nodes', { type: typeInContainers, machines: NODES }],
  ['cluster', { type: typeInContainers, machines: NODES }],
  ['hosts', { type: typeInVirtualMachine, machines: ['node4'] }],
  ['bare', { type: typeInVirtualMachine, machines: ['host'] }],
]);

export const isRecordable = ({ start, steps }: Example) =>
  parseStart(start).name === 'file' ||
  steps.every(({ machine }) => REAL_MACHINES.get(start)?.machines.includes(machine));

/** Runs an example with the real tools: on a file in the Debian system at `root`, or on machines booted for it. */
export async function record(example: Example, root: string): Promise<Example> {
  if (!isRecordable(example)) throw new Error(`"${example.title}" needs machines that cannot be recorded`);
  const { typed = [], settles = 0 } = starts[parseStart(example.start).name] ?? {};
  const setup = typed.map(([machine, command]) => ({ machine, command }));
  if (setup[0]) setup.push({ ...setup[0], command: `sleep ${settles}` });
  const all = [...setup, ...example.steps];
  const real = REAL_MACHINES.get(example.start);
  const outputs = (real ? await real.type(all, real.machines) : typeInFolder(all, root)).slice(setup.length);
  return {
    ...example,
    steps: example.steps.map((step, at) => ({ ...step, ...unlessSame(step, outputs[at] as Output) })),
  };
}

function typeInFolder(steps: readonly Step[], root: string): Output[] {
  const folder = mkdtempSync(join(root, 'tmp', 'example-'));
  try {
    return steps.map(({ command }) => {
      const line = `cd /tmp/${basename(folder)} && ${command}`;
      // pcs runs agents when it validates, and they must not reach any network.
      const done = spawnSync('unshare', ['-n', 'chroot', root, 'bash', '--norc', '-c', line], {
        env: { PATH: process.env.PATH, ...ENVIRONMENT },
        encoding: 'utf8',
      });
      return { stdout: done.stdout, stderr: done.stderr, status: done.status ?? 1 };
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}
