// `node tools/run.mjs tools/support/write-manual-options.ts` lists, in the kit's manual-options.json, the options of the real
// tools' manuals that the simulated commands don't declare. A command whose manual isn't installed keeps its list.
import { readFileSync, writeFileSync } from 'node:fs';
import { startWorld } from '../../src/lab/worlds/worlds';
import { Simulation } from '../../src/simulation/simulation';
import { readReference } from '../../src/simulation/support/entries';
import { page } from './manuals';
import { optionHeadings } from './option-headings';

const FILE = 'src/programs/kit/manual-options.json';

/** Debian's names for the pages of these commands. */
const PAGES: Readonly<Record<string, string>> = {
  adduser: 'useradd',
  awk: 'gawk',
  'dnf-3': 'dnf',
  httpd: 'apache2',
  nc: 'ncat',
  rename: 'rename.ul',
  yum: 'dnf',
};

/** These have lists of their own, are bash's builtins, or are different programs on Debian. */
const SKIPPED = /^((lv|vg|pv)[a-z]+|virsh|pcs|sh|bash|\[|test|true|false|echo|printf|pwd|kill|which|service)$/;

const REJECTED =
  /unrecognized|(invalid|unknown|illegal|no such) option|not recognized|is unknown|there is no \S+ option|unknown command verb -|(?<!warning): option \S+ is not simulated/i;

function manualOf(command: string): string | undefined {
  const name = PAGES[command] ?? command;
  const text = page(`${name}.8`) ?? page(`${name}.1`);
  const included = /^\.so (?:man.\/)?(\S+)/.exec(text ?? '')?.[1];
  return included === undefined ? text : page(included);
}

const reference = readReference(JSON.parse(readFileSync('src/simulation/support/reference.json', 'utf8')));
const commands = reference.filter(
  ({ kind, state, name }) => kind === 'command' && state === 'works' && !SKIPPED.test(name),
);
const implemented = new Set(
  reference.flatMap(({ of, name, state }) =>
    state === 'not-simulated' ? [] : name.split(', ').map((each) => `${of} ${each}`),
  ),
);
const lists: Record<string, string> = JSON.parse(readFileSync(FILE, 'utf8'));
const simulation = new Simulation(await startWorld('bare', 1));
const install = (name: string) =>
  simulation.command('node1', `dnf -y --enablerepo=highavailability,resilientstorage install ${name}`);
await install('elrepo-release');

for (const { name: command, of } of commands) {
  const headings = optionHeadings(manualOf(command) ?? '');
  if (headings.length === 0) continue;
  const has = (machine: string) => simulation.world.machines[machine]?.packages[of] !== undefined;
  if (!has('node1') && !has('host')) await install(of);
  // Each try gets its own copy of the world, since an option may delete a file or stop the machine.
  const complaint = async (option: string) => {
    const copy = new Simulation(simulation.world);
    const result = await copy.command(has('node1') ? 'node1' : 'host', `${command} '${option}'`, { limit: 500 });
    return result.stderr || (result.stdout.split('\n')[0] ?? '');
  };
  const undeclared: string[] = [];
  for (const names of headings) {
    const rejected: string[] = [];
    for (const name of names.filter((each) => !implemented.has(`${PAGES[command] ?? command} ${each}`))) {
      const said = await complaint(name);
      // awk answers an unknown option with its usage text alone.
      if (REJECTED.test(said) || (command.endsWith('awk') && said.startsWith('Usage:'))) rejected.push(name);
    }
    if (rejected.length > 0) undeclared.push(rejected.join());
  }
  if (undeclared.length > 0) lists[command] = [...new Set(undeclared)].join(' ');
  else delete lists[command];
}
const sorted = Object.entries(lists).sort(([a], [b]) => (a < b ? -1 : 1));
writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`);
