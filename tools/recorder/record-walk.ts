// `npm run record:walk`: plays an administrator's random steps on the real cluster.
import { basename, join } from 'node:path';
import { readJsonLines } from '../../src/conformance/recording';
import { runCommand } from './command-line';
import { keep } from './files';
import { runJob } from './job';
import type { Walk, WalkStep } from './walks/step';

function readWalk(operand: string): Walk {
  if (/^\d+$/.test(operand)) return { name: `walk-${operand.padStart(2, '0')}`, seed: Number(operand) };

  const steps = operand.endsWith('.jsonl') ? readJsonLines<WalkStep>(operand) : [];
  if (steps.length === 0 || steps.some(({ kind }) => !kind))
    throw new Error(`${operand} is neither a seed nor a recorded walk`);
  return { name: basename(operand, '.jsonl'), steps };
}

await runCommand('npm run record:walk -- FOLDER SEED|WALK.jsonl…', async ([folder = '', ...operands], tools) => {
  if (operands.length === 0) throw new Error('Name a folder for the recordings, and then seeds or recorded walks.');

  for (const walk of operands.map(readWalk))
    for (const [file, content] of await runJob({ kind: 'walk', walk }, tools))
      console.log(`Wrote ${keep(join(folder, file), content)}`);
});
