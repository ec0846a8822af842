// `npm run outcomes -- [--list]` counts the recorded steps by verdict, for each suite and for the course's four tools.
import { readSuites } from './suites';
import { runsTool, VERDICTS, verdictOf } from './verdict';

const TOOLS = ['pcs', 'targetcli', 'iscsiadm', 'virsh'];

const args = process.argv.slice(2);
if (args.some((word) => word !== '--list')) {
  console.error('Usage: npm run outcomes -- [--list]');
  process.exit(2);
}

const suites = readSuites();
const all = suites.flatMap(({ name, steps, reasons }) =>
  steps.map((step) => ({ ...step, suite: name, reason: reasons.get(step.id) })),
);
const having = (steps: typeof all, verdict: string) => steps.filter(({ reason }) => verdictOf(reason) === verdict);

function printRow(label: string, cells: readonly (string | number)[]): void {
  console.log(label.padEnd(22) + cells.map((cell) => String(cell).padStart(15)).join(''));
}

function printCounts(label: string, steps: typeof all): void {
  printRow(label, [steps.length, ...VERDICTS.map((verdict) => having(steps, verdict).length)]);
}

printRow('', ['steps', ...VERDICTS]);
for (const { name } of suites)
  printCounts(
    name,
    all.filter(({ suite }) => suite === name),
  );
printCounts('all', all);
console.log();
for (const tool of TOOLS)
  printCounts(
    tool,
    all.filter(({ command }) => runsTool(command, tool)),
  );
console.log('\nCounted from the lists of known differences. `npm run test:release` fails if any other step differs.');

if (args.includes('--list'))
  for (const { suite, id, command, reason } of having(all, 'wrong outcome'))
    console.log(`\n${suite} ${id}\n  $ ${command}\n  ${reason}`);
