/** A scenario as the files of an ordinary lab, and back. */
import * as z from 'zod/mini';
import { faultSchema } from '../../faults/fault';
import { recover } from '../../kernel/expected-errors';
import { entryOf } from '../../kernel/records';
import { toolsField } from '../../kernel/tool-set';
import type { LabFiles } from '../../lab/format/files';
import { BLANK_TITLE } from '../../lab/format/languages';
import { LANGUAGES } from '../../text/translated';
import type { ToolSetName } from '../../world/tool-set';
import { checksum } from '../explicit/checksum';
import { fieldsOf, yamlText } from '../lab-yaml';
import type { Cluster, Scenario } from './model';
import { locksOf } from './puzzle';

/** Both are comments, which a student edition drops. */
const NOTES = '# scenario: ';
const DAMAGE = '# The damage\n';

/** The damage was recorded on a cluster that had come to rest. */
const REST = 'wait# 60\n';

const NO_TESTS = 'goals: []\n';

const checkSchema = z.object({
  text: z.string(),
  command: z.string(),
  on: z.union([z.enum(['nodes', 'service']), z.object({ machine: z.string() })]),
});

/** What a lab has no field for. */
const notesSchema = z.object({
  faults: z.array(faultSchema),
  checks: z.optional(z.array(checkSchema)),
  choices: z.record(z.string(), z.array(z.string())),
  puzzle: z.optional(z.object({ showsMore: z.boolean() })),
});

/** An author's own cluster may have been broken before the scenario began. */
export const mayHaveDamage = ({ damage, cluster: { lines, saved } }: Scenario): boolean =>
  damage.trim() !== '' || lines !== undefined || saved !== undefined;

const ended = (script: string) => script.replace(/[^\n]$/, '$&\n');

function beforeText({ cluster: { lines = '' }, damage }: Scenario): string {
  if (damage.trim() === '') return ended(lines);

  return `${ended(lines)}${DAMAGE}${lines === '' ? '' : REST}${ended(damage)}`;
}

function ticketsOf({ tickets }: Scenario) {
  const written = LANGUAGES.flatMap((language) => {
    const { title = '', text = '' } = tickets[language] ?? {};
    if (title.trim() === '' && text.trim() === '') return [];
    return { language, title: title.trim() === '' ? BLANK_TITLE[language] : title.replace(/\s+/g, ' '), text };
  });

  return written.length > 0
    ? written
    : LANGUAGES.map((language) => ({ language, title: BLANK_TITLE[language], text: '' }));
}

export function filesOf(scenario: Scenario): LabFiles {
  const { id, cluster, repair, faults, checks, choices, puzzle, tests } = scenario;
  const tickets = ticketsOf(scenario);
  const titles = Object.fromEntries(tickets.map(({ language, title }) => [language, title]));
  const before = beforeText(scenario);

  // With the checksum, tests that were edited by hand no longer give the same file again.
  const notes = { faults, checks, choices, puzzle, tests: checksum(tests) };
  const head = yamlText({
    id,
    title: tickets.length === 1 ? tickets[0]?.title : titles,
    world: cluster.world,
    tools: cluster.tools,
    machines: cluster.machines,
    // Hints and the diagnosis would name the damage.
    ...(mayHaveDamage(scenario) && { unaided: true, locked: locksOf(scenario) }),
  });

  return {
    'lab.yaml': `${NOTES}${JSON.stringify(notes)}\n${head}\n${tests || NO_TESTS}`,
    ...Object.fromEntries(tickets.map(({ language, title, text }) => [`${language}.md`, `# ${title}\n\n${text}`])),
    ...(before !== '' && { 'before.sh': before }),
    'solution.sh': repair,
    ...(cluster.saved !== undefined && { [cluster.world]: cluster.saved }),
  };
}

function ticketsIn(files: LabFiles): Scenario['tickets'] {
  const tickets = LANGUAGES.flatMap((language) => {
    const markdown = entryOf(files, `${language}.md`);
    const [, heading = '', text = markdown ?? ''] = /^# (.*)\n{0,2}([\s\S]*)$/.exec(markdown ?? '') ?? [];
    const title = heading === BLANK_TITLE[language] ? '' : heading;
    return title === '' && text === '' ? [] : [[language, { title, text }]];
  });

  return Object.fromEntries(tickets);
}

/** Null unless the files were made from a scenario. Edits by hand are kept in its scripts, tickets and tests. */
export function scenarioOf(files: LabFiles): Scenario | null {
  const source = files['lab.yaml'] ?? '';
  if (!source.startsWith(NOTES)) return null;

  const json = source.slice(NOTES.length, source.indexOf('\n'));
  const notes = z.safeParse(
    notesSchema,
    recover(SyntaxError, null, () => JSON.parse(json)),
  ).data;
  const { id, world, tools, machines } = fieldsOf(source);
  if (!notes || typeof id !== 'string' || typeof world !== 'string' || !Array.isArray(machines)) return null;

  const before = files['before.sh'] ?? '';
  const mark = before.indexOf(DAMAGE);
  const lines = mark < 0 ? before : before.slice(0, mark);
  const damage = mark < 0 ? '' : before.slice(mark + DAMAGE.length);

  const saved = entryOf(files, world);
  const cluster: Cluster = {
    world,
    machines: machines.map(String),
    ...(lines !== '' && { lines }),
    ...(saved !== undefined && { saved }),
    ...toolsField(tools as ToolSetName | undefined),
  };
  const tests = /^goals:[\s\S]*/m.exec(source)?.[0] ?? NO_TESTS;

  return {
    id,
    cluster,
    damage: lines !== '' && damage.startsWith(REST) ? damage.slice(REST.length) : damage,
    repair: files['solution.sh'] ?? '',
    ...notes,
    tests: tests === NO_TESTS ? '' : tests,
    tickets: ticketsIn(files),
  };
}
