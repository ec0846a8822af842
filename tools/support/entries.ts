import { namesIn, type SupportTable } from '../../src/kernel/support';
import type { Option } from '../../src/programs/kit/options';
import type { Vocabulary } from '../../src/programs/kit/own-syntax';
import type { Entry, Kind } from '../../src/simulation/support/entries';

export function tableEntries(kind: Kind, of: string, table: SupportTable): Entry[] {
  const lists = [
    ['works', table.works],
    ['harmless', table.harmless],
    ['not-simulated', table.unsimulated],
  ] as const;
  return lists.flatMap(([state, list]) =>
    namesIn(list).map((text) => {
      const name = text.replace(/=.*/, '');
      return { kind, of, name, state, alternative: table.alternatives?.[name] };
    }),
  );
}

export function vocabularyEntries(
  of: string,
  { works, harmless, unsimulated = '', refused = '' }: Vocabulary,
): Entry[] {
  const lists = [
    ['works', works],
    ['harmless', harmless],
    ['not-simulated', `${unsimulated} ${refused}`],
  ] as const;
  return lists.flatMap(([state, list]) =>
    namesIn(list).map(
      (word): Entry => ({ kind: word.startsWith('-') ? 'option' : 'verb', of, name: word.replaceAll(':', ' '), state }),
    ),
  );
}

export function optionEntry(of: string, { short = '', long = [], support }: Option): Entry {
  const name = [...[...short].map((letter) => `-${letter}`), ...long.map((each) => `--${each}`)].join(', ');
  return { kind: 'option', of, name, state: 'works', ...support };
}

export const entry = (kind: Kind, of: string, name: string, works: boolean): Entry => ({
  kind,
  of,
  name,
  state: works ? 'works' : 'not-simulated',
});
