/** Builds a lab from explicit Markdown. */

import type { LabFiles } from '../../lab/format/files';
import { type Problem, problemIn } from '../../lab/format/problem';
import { deadByName } from '../../lab/prover/dead-services';
import { exemptionOf } from '../../lab/prover/unchecked';
import { isGuessed } from '../explicit/checksum';
import { EXERCISE_FILE, type ExplicitExercise, FAILOVER } from '../explicit/model';
import { stampOf } from '../explicit/open-questions';
import { readExplicit } from '../explicit/read';
import { fieldsOf, goalIds, withItems, yamlText } from '../lab-yaml';
import { IMPORT, type ImportProgress } from '../messages';
import { languageIn, unique } from '../patterns';
import { addProposals, idsFor } from '../proposals/add-proposals';
import type { Proposal, Proposed } from '../proposals/proposal';
import { propose } from '../proposals/propose';
import { stepsOf, stepText } from '../script-text';
import { type Built, setupFailuresOf } from './built-start';
import { keptProposals, withChangedGoals } from './changed-goals';
import type { Command } from './command';
import { failedLines } from './failures';
import { labText } from './lab-text';
import { blindSpotNotes, gradingNotes, unevenNotes, visibleAnswerNotes } from './notes';
import { type Commands, commandsOf, passagesOf } from './passages';
import type { Player } from './player';
import { rehearsalOf } from './rehearsal';
import { solutionText } from './solution-text';
import { startFields } from './start';
import { titleOf, titleOfFile } from './title';

export interface BuiltLab {
  readonly files: LabFiles;
  /** The lines that failed, and what doesn't work at the end. */
  readonly problems: readonly Problem[];
  /** What the author should know besides. */
  readonly notes: readonly Problem[];
  /** What doesn't work at the end, by the names that the setting `broken` takes. */
  readonly broken: readonly string[];
  /** Also those that the setting `goals` drops. */
  readonly proposals: readonly Proposal[];
  /** Also those that it takes. Their lines are the exercise's. */
  readonly offers: readonly Proposal[];
}

interface BuildOptions {
  readonly id: string;
  /** For messages, and for a text without a title. */
  readonly file: string;
  readonly start: Built;
  readonly player: Player;
  readonly onProgress?: (progress: ImportProgress) => void;
}

function ungradedLab(exercise: ExplicitExercise, commands: Commands, id: string, title: string): string {
  const { settings, duration } = exercise;
  const { world, topology } = startFields(settings);
  const guests = topology?.machines.map(({ name }) => name) ?? settings.nodes ?? [];
  const machines = unique([...guests, ...[...commands.values()].flatMap((command) => command.machines)]);
  const tolerated = settings.broken?.includes(FAILOVER) ? ['takeover-fails'] : undefined;

  const fields = { id, title, duration, world, topology, machines, tolerated };
  return `${stampOf(exercise)}\n${yamlText(fields)}\ngoals: []\n`;
}

/** Several steps may share a line, so goals are proposed for steps that are numbered from 1 instead. */
const checks = ({ line, lines = [] }: Proposal, number: number) => line === number || lines.includes(number);

export async function buildLab(markdown: string, options: BuildOptions): Promise<BuiltLab> {
  const { id, file, start, player, onProgress } = options;
  const exercise = readExplicit(markdown, file);
  const { settings, steps } = exercise;
  const commands = commandsOf(exercise);
  const passages = passagesOf(exercise, commands);
  const language = languageIn(passages.flatMap(({ part }) => part.lines).join());
  const title = exercise.title ?? titleOf(passages) ?? titleOfFile(file);

  const rehearsal = await rehearsalOf(start.begun, steps, commands, await player.play(exercise));
  const { idle, ofUsers, moved } = rehearsal;
  const solution = rehearsal.steps.filter(({ error }) => error === undefined);
  const numbered = solution.map(({ index, ...step }) => ({ ...step, line: index + 1 }));
  const lineOf = (number: number) => steps[number - 1]?.line ?? 1;

  const isTask = (command: Command) => settings.tasks === true && !idle.includes(command);
  const ungraded = ungradedLab(exercise, commands, id, title);
  const draft: LabFiles = {
    'lab.yaml': ungraded,
    [`${language}.md`]: labText(passages, { title, isTask }),
    ...(start.draft['before.sh'] && { 'before.sh': start.draft['before.sh'] }),
    ...Object.fromEntries((settings.accepted ?? []).map((script, at) => [`right/${at + 1}.sh`, script])),
  };
  const proposed = await propose(draft, start.begun, numbered, onProgress);

  const proposals = keptProposals(proposed, settings.goals);
  const ids = [...idsFor(proposals)];
  const { source: graded, orphans } = withChangedGoals(
    addProposals(ungraded, proposals, proposed.tolerated, language),
    ids.map(([, goal]) => goal),
    settings.goals,
  );

  const isCheckedBy = (some: readonly Proposal[], number: number) => some.some((each) => checks(each, number));
  const taken = proposed.offers.filter(({ key }) => proposals.some((each) => each.key === key));
  const unnoticed = [
    ...proposed.unnoticed.filter(({ line }) => !isCheckedBy(taken, line)),
    ...numbered.filter(
      ({ machine, line }) =>
        machine !== 'wait' && isCheckedBy(proposed.proposals, line) && !isCheckedBy(proposals, line),
    ),
  ];
  const exempt = unique([
    // They stay in the solution, where a later step may need them, and every proof warns of them.
    ...unnoticed.flatMap((step) => stepsOf(stepText(step))).map(exemptionOf),
    ...proposed.exempt,
    ...(settings.exempt ?? []),
    ...(settings.broken ?? []).flatMap((name) => (name === FAILOVER ? [] : `broken ${name}`)),
  ]);

  const text = labText(passages, {
    title,
    goals: new Map(ids.flatMap(([{ line }, goal]) => (line ? [[goal, lineOf(line)] as const] : []))),
    ofUsers,
    moved,
    isTask,
  });
  const files = {
    ...draft,
    'lab.yaml': withItems(graded, 'exempt', exempt),
    [`${language}.md`]: text,
    'solution.sh': solutionText(rehearsal.steps, language),
    [EXERCISE_FILE]: markdown,
  };

  const dead = await deadByName(start.begun, rehearsal.end, { file, steps: solution }, text, exempt);
  const uneven = unevenNotes(file, [...commands.values()], settings.nodes ?? [], idle);
  const failovers = proposed.failedTakeovers.map((seen) => ({
    name: FAILOVER,
    problem: problemIn(file, IMPORT.noFailover(seen), uneven[0]?.line),
  }));
  const broken = dead.length > 0 ? dead : failovers;

  const reported: Proposed = {
    ...proposed,
    unnoticed: unnoticed.map((step) => ({ ...step, line: lineOf(step.line) })),
    unchecked: proposed.unchecked.map((values) => ({ ...values, line: lineOf(values.line) })),
    // The weaknesses of a dead service would only bury its cause.
    weaknesses: dead.length > 0 ? [] : proposed.weaknesses,
  };

  const unsupplied = setupFailuresOf(start, file);
  const isSetupGuessed = isGuessed(settings, 'before');

  return {
    files,
    problems: [
      ...(isSetupGuessed ? [] : unsupplied),
      ...failedLines(file, rehearsal.steps),
      ...broken.map(({ problem }) => problem),
      ...(goalIds(fieldsOf(graded)).length > 0 ? [] : [problemIn(file, IMPORT.noGoals())]),
    ],
    notes: [
      ...uneven,
      ...(settings.tasks ? visibleAnswerNotes(file, passages, idle) : []),
      ...(isSetupGuessed ? unsupplied : []),
      ...orphans.map((goal) => problemIn(file, IMPORT.orphan(goal))),
      ...gradingNotes(file, rehearsal, reported),
      ...blindSpotNotes(file, proposals, solution),
    ],
    broken: unique(broken.map(({ name }) => name)),
    proposals: proposed.proposals,
    offers: proposed.offers.map((offer) => ({ ...offer, line: lineOf(offer.line ?? 1) })),
  };
}
