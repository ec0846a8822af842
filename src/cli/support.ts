import { table } from '../programs/kit/table';
import { plain } from '../programs/kit/table-styles';
import { type Entry, KINDS, readReference, STATES, searchReference } from '../simulation/support/entries';
import stored from '../simulation/support/reference.json';

const inWords = (state: string) => state.replace('-', ' ');

function summary(entries: readonly Entry[]): string {
  const count = (kind: string, state: string) =>
    entries.filter((entry) => entry.kind === kind && entry.state === state).length;
  const columns = STATES.map((state) => ({ heading: inWords(state).toUpperCase(), align: 'right' as const }));
  const rows = KINDS.map((kind) => [kind, ...STATES.map((state) => String(count(kind, state)))]);
  return `${table(plain, ['KIND', ...columns], rows)}\nquorate support NAME looks one up.\n`;
}

function listing(entries: readonly Entry[]): string {
  const rows = entries.map(({ state, kind, of, name, alternative = '' }) => [
    inWords(state),
    kind,
    of,
    name,
    alternative,
  ]);
  return table(plain, ['STATE', 'KIND', 'OF', 'NAME', 'TRY'], rows).replace(/ +$/gm, '');
}

/** `quorate support`. Returns 1 if nothing has the name. */
export async function supportCommand(args: readonly string[]): Promise<number> {
  // The name may itself contain options, as in `quorate support curl --retry`.
  const words = args.filter((word) => word !== '--json' && word !== '--');
  const isJson = args.includes('--json');
  const entries = searchReference(readReference(stored), words.join(' '));
  if (entries.length === 0) {
    process.stderr.write(`quorate: nothing is declared under "${words.join(' ')}"\n`);
    return 1;
  }
  if (isJson) process.stdout.write(entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''));
  else process.stdout.write(words.length === 0 ? summary(entries) : listing(entries));
  return 0;
}
