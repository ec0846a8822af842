import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { type DifferenceKind, kindOf } from '../../recorder/tables/differences';
import { looksOf, type Row, readSheets, type Sheet, TABLES_FOLDER } from '../../recorder/tables/sheets';
import { code, codes, page, table } from '../markdown';

/** Edits or symptoms: how many there are, and how many of them are equal. */
interface Score {
  readonly total: number;
  readonly equal: number;
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

const differencesOf = ({ differs }: Row) => Object.keys(differs).length;

function editScore({ rows }: Sheet): Score {
  return { total: rows.length, equal: rows.filter((row) => differencesOf(row) === 0).length };
}

function symptomScore(sheet: Sheet): Score {
  const looks = sheet.rows.flatMap((row) => looksOf(sheet, row));
  const total = sum(looks.map(({ read }) => (read ? Object.keys(read).length : 1)));
  return { total, equal: total - sum(sheet.rows.map(differencesOf)) };
}

function share(scores: readonly Score[]): string {
  const total = sum(scores.map((score) => score.total));
  const equal = sum(scores.map((score) => score.equal));

  // Rounding could claim 100 % while some differ.
  return `${equal} of ${total} (${Math.floor((100 * equal) / total)} %)`;
}

function section(sheets: readonly Sheet[], scoreOf: (sheet: Sheet) => Score, noun: string): string[] {
  const first: Record<string, Score> = parse(readFileSync(join(TABLES_FOLDER, 'first-comparison.yaml'), 'utf8'));
  const firstScores = sheets.flatMap(({ id }) => first[id] ?? []);

  return [
    `${share(sheets.map(scoreOf))} ${noun} are equal. The simulator was fitted to them: of the first ones that were recorded, ${share(firstScores)} were equal at the first try.`,
    table(
      ['sheet', 'about', 'nodes', noun, 'equal'],
      sheets.map((sheet) => {
        const { total, equal } = scoreOf(sheet);
        return [code(sheet.id), sheet.about, sheet.kernels ? 'real kernels' : 'containers', `${total}`, `${equal}`];
      }),
    ),
  ];
}

const KINDS: Readonly<Record<DifferenceKind, string>> = {
  wrong: 'has another outcome',
  'not simulated': 'says "not simulated"',
  chance: 'differs where the real runs also differ from each other',
  artefact: 'shows what the rig could not',
};

function differencesByKind(sheets: readonly Sheet[]): string {
  const kinds = sheets.flatMap(({ rows }) => rows.flatMap(({ differs }) => Object.values(differs).map(kindOf)));

  return table(
    ['the simulator', 'readings'],
    Object.entries(KINDS).map(([kind, text]) => [text, `${kinds.filter((each) => each === kind).length}`]),
  );
}

function differences(sheets: readonly Sheet[]): string {
  const rowsByReason = new Map<string, Set<string>>();

  for (const { id, rows } of sheets)
    for (const { name, differs } of rows)
      for (const reason of Object.values(differs))
        rowsByReason.set(reason, (rowsByReason.get(reason) ?? new Set()).add(`${id}:${name}`));

  return table(
    ['reason', 'rows'],
    [...rowsByReason].map(([reason, rows]) => [reason, codes([...rows])]),
  );
}

const documented = ({ id, about, rows }: Sheet): string[] => [
  `${code(id)}: ${about}`,
  table(
    ['row', 'source'],
    rows.map(({ name, source = '' }) => [code(name), source]),
  ),
];

export function realTroublesPage(): string {
  const edits = readSheets('edits');
  const symptoms = readSheets('symptoms');

  return page('Edits and faults on real software', [
    'Files were edited by hand, and faults were caused, on real nodes with Debian 12. One simulated run counts as equal if any real run had its outcome, and rows that depend on chance were recorded again until one did, up to nine times. That shows what can happen, but [not how often](../known-problems.md#the-simulator). [The recordings](../../test/recordings/tables/README.md) say more.',
    '## Hand-edited files',
    'An edit is equal if the daemon starts or fails as the real one did, with the same decisive message and the same effect.',
    ...section(edits, editScore, 'edits'),
    '## Symptoms of faults',
    "A symptom is one piece of evidence that an administrator looks for after a fault, such as a line of a log or ping's losses. It is equal if both have it, or both lack it.",
    ...section(symptoms, symptomScore, 'symptoms'),
    '## Differences',
    differencesByKind([...edits, ...symptoms]),
    differences([...edits, ...symptoms]),
    '## Not recorded',
    'These rows follow other sources, and count in none of the figures above.',
    ...readSheets('documented').flatMap(documented),
  ]);
}
