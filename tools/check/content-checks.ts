import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { Demand } from '../../src/lab/prover/demands';
import type { Outlined } from '../../src/lab/steps/outline';
import { listFolder } from '../folders';
import { labIds, steppedLabIds } from '../lab-ids';
import type { Check } from './check';
import { node, quorate } from './commands';

/** `npm test` solves these, grades them and takes their exams. */
const FIRST_LABS = ['first-cluster', 'iscsi', 'fence-race'];

/** An exam repeats the same trials from lab to lab, so CI takes those of one lab for each kind of cluster. */
const LABS_WITH_EVERYDAY_EXAMS = [
  'lvm',
  'gfs2',
  'drbd',
  'sbd',
  'third-vote',
  'booth',
  'bonded-link',
  'pg-replication',
  'ha-guest',
  'keepalived',
];

/** The current tools get these labs' hints in another syntax. */
const LABS_WITH_RESPELLED_HINTS = ['lost-uplink', 'lone-survivor'];

/** The clues or the effect of these causes differ between the tool sets. */
const VERSION_DEPENDENT_CAUSES = ['disabled-dependency', 'wrong-interface', 'anti-colocation'];

const DRAWN_DRILLS = 10;
const DRAWN_EXAMS = 6;

/** The proofs of labs, drills and tasks. */
export function contentChecks(): Check[] {
  const ids = labIds();
  // Taking an exam begins with checking the lab's solutions.
  const withoutExam = ids.filter((id) => ![...FIRST_LABS, ...LABS_WITH_EVERYDAY_EXAMS].includes(id));
  const sweep = [...ids.flatMap(labProofs), ...drillProofs(), ...taskProofs()];

  return [
    { ...labs('first labs', ['exam'], FIRST_LABS), run: 'quick', replacedIn: 'release' },
    { ...labs('lab solutions', ['solution'], withoutExam), replacedIn: 'release' },
    { ...labs('lab exams', ['exam'], LABS_WITH_EVERYDAY_EXAMS), replacedIn: 'release' },
    subcommand('task sample', 'task', 'check', 'fence-race'),
    ...ids.map((id): Check => ({ ...labs(`lab exam ${id}`, ['exam'], [id]), run: 'release' })),
    ...steppedLabIds().flatMap(stepProofs),
    ...sweep.map((check): Check => ({ ...check, run: 'sweep' })),
  ];
}

/** Each step is proved on its own, since all of them together take as long as twenty labs. */
function stepProofs(id: string): Check[] {
  const { steps }: Outlined = parse(readFileSync(`labs/${id}/lab.yaml`, 'utf8'));

  return [
    { ...labs(`lab solutions ${id}`, ['nothing', 'solution'], [id]), run: 'release' },
    ...steps.flatMap(({ id: step }): Check[] => [
      { ...labs(`lab exam ${id} ${step}`, ['exam'], [id, '--step', step]), run: 'release' },
      { ...subcommand(`lab proof ${id} ${step}`, 'lab', 'check', '--strict', id, '--step', step), run: 'sweep' },
    ]),
  ];
}

function labProofs(id: string): Check[] {
  const demands: Demand[] = ['solution', 'exam', 'symptom'];
  if (LABS_WITH_RESPELLED_HINTS.includes(id)) demands.push('hints');

  return [
    subcommand(`lab proof ${id}`, 'lab', 'check', '--strict', id),
    withCurrentTools(labs(`lab exam ${id}`, demands, [id])),
    { name: `lab repairs ${id}`, command: node('tools/run.mjs', 'tools/check/repairs/main.ts', id) },
  ];
}

const drillProofs = (): Check[] => [
  ...idsIn('content/drills/causes').map((id) => subcommand(`drill cause ${id}`, 'drill', 'check', id)),
  ...VERSION_DEPENDENT_CAUSES.map((id) =>
    withCurrentTools(subcommand(`drill cause ${id}`, 'drill', 'check', '--base', 'web', id)),
  ),
  ...seeds(DRAWN_DRILLS).map((seed) =>
    subcommand(`drawn drill ${seed}`, 'drill', 'check', '--count', '1', '--seed', seed),
  ),
];

/** See content/drills/released-tasks.yaml. */
const KINDS_WITH_OTHER_FIRST_START = ['access-rights', 'self-fencing'];

const taskProofs = (): Check[] => [
  ...idsIn('content/drills/tasks').flatMap((id) => [
    subcommand(`task kind ${id}`, 'task', 'check', id),
    withCurrentTools(subcommand(`task kind ${id}`, 'task', 'check', '--seed', '100', id)),
  ]),
  ...KINDS_WITH_OTHER_FIRST_START.map((id) =>
    subcommand(`task kind ${id}, edition 1`, 'task', 'check', '--edition', '1', '--only', 'solution,mistake', id),
  ),
  ...seeds(DRAWN_EXAMS).map((seed) => subcommand(`drawn exam ${seed}`, 'task', 'check', '--exam', '--seed', seed)),
];

const idsIn = (folder: string) => listFolder(folder).flatMap((name) => /^(.*)\.yaml$/.exec(name)?.[1] ?? []);

const seeds = (count: number) => Array.from({ length: count }, (_, at) => String(at + 1));

const subcommand = (name: string, ...args: string[]): Check => ({
  name,
  command: quorate(...args),
  needs: ['command'],
});

const labs = (name: string, demands: readonly Demand[], ids: readonly string[]) =>
  subcommand(name, 'lab', 'check', '--strict', '--only', demands.join(), ...ids);

const withCurrentTools = (check: Check): Check => ({
  ...check,
  name: `${check.name}, current tools`,
  command: [...check.command, '--tools', 'current'],
});
