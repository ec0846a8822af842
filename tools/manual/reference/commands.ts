import descriptions from '../../../src/agents/facts/descriptions.json';
import { entryOf } from '../../../src/kernel/records';
import { readReference } from '../../../src/simulation/support/entries';
import stored from '../../../src/simulation/support/reference.json';
import { code, codes, page, table } from '../markdown';

export function commandsPage(): string {
  const working = readReference(stored).filter(({ state }) => state === 'works');
  const agents = working.filter(({ kind, of }) => kind === 'agent' && of === '');
  const programs = working.filter(({ kind, of }) => ['command', 'agent'].includes(kind) && of !== '');
  const packages = [...new Set(programs.map(({ of }) => of))].sort();
  return page('Commands and agents', [
    'These are [simulated](simulated/README.md), some only in part. `quorate support NAME` gives the state of their options and parameters.',
    '## Resource agents',
    table(
      ['agent', 'purpose'],
      agents.map(({ name }) => [code(name), String(entryOf<unknown[]>(descriptions, name)?.[0] ?? '')]),
    ),
    '## Commands and fence agents',
    table(
      ['package', 'provides'],
      packages.map((name) => [name, codes(programs.filter(({ of }) => of === name).map((each) => each.name))]),
    ),
  ]);
}
