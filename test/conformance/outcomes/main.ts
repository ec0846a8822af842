// `npm run outcomes -- [--list]` counts the recorded steps by verdict, for each suite and for the course's four tools.
import { having, recordedSteps, running, type Steps, TOOLS } from './steps';
import { VERDICTS } from './verdict';

const args = process.argv.slice(2);
if (args.some((word) => word !== '--list')) {
  console.error('Usage: npm run outcomes -- [--list]');
  process.exit(2);
}

const all = recordedSteps();

function printRow(label: string, cells: readonly (string | number)[]): void {
  console.log(label.padEnd(22) + cells.map((cell) => String(cell).padStart(15)).join(''));
}

function printCounts(label: string, steps: Steps): void {
  printRow(label, [steps.length, ...VERDICTS.map((verdict) => having(steps, verdict).length)]);
}

printRow('', ['steps', ...VERDICTS]);
for (const name of new Set(all.map(({ suite }) => suite)))
  printCounts(
    name,
    all.filter(({ suite }) => suite === name),
  );
printCounts('all', all);
console.log();
for (const tool of TOOLS) printCounts(tool, running(all, tool));
console.log('\nCounted from the lists of known differences. `npm run test:release` fails if any other step differs.');

if (args.includes('--list'))
  for (const { suite, id, command, reason } of having(all, 'wrong outcome'))
    console.log(`\n${suite} ${id}\n  $ ${command}\n  ${reason}`);
