import { LabError, type Problem, problemIn } from '../../lab/format/problem';
import type { TopologyFile } from '../../lab/format/schema';
import type { Translated } from '../../text/translated';
import type { Command } from '../build/command';
import { labText } from '../build/lab-text';
import { commandsOf, passagesOf } from '../build/passages';
import { siteOf } from '../build/start';
import { titleOf } from '../build/title';
import type { ExerciseStep } from '../explicit/model';
import { openQuestions } from '../explicit/open-questions';
import { readExplicit } from '../explicit/read';
import { IMPORT } from '../messages';
import { triesFailover } from '../proposals/failover-effects';
import { hostsOf } from '../site/machines';
import { guessExercise } from './guess';
import type { Omission } from './omissions';
import { readDocument } from './reading';

/** A pasted guide or hosts file. */
export interface Guide {
  readonly topology: TopologyFile;
  /** A script for the new machines, which supplies what the text takes for granted. It may be empty. */
  readonly before: string;
  readonly assumptions: readonly Translated[];
  readonly title?: string;
  /** The whole text, in the notation of a lab's. */
  readonly markdown: string;
  /** A hosts file has none. */
  readonly steps: readonly Command[];
  /** What the text only shows, and may mean as a step. */
  readonly unplayed: readonly Problem[];
  readonly omissions: readonly Omission[];
  /** What a reader answers when asked for the password of hacluster. */
  readonly password?: string;
}

interface Options {
  /** For messages. */
  readonly file?: string;
  /** The machines, if they aren't to be inferred. */
  readonly topology?: TopologyFile;
}

/** A guide may test its cluster only in words, such as "now switch off a node". */
function failoverNotes(file: string, steps: readonly Command[]): Problem[] {
  const setup = steps.findIndex(({ command }) => command.includes('cluster setup'));
  if (setup < 0 || steps.slice(setup).some(({ command }) => triesFailover(command))) return [];
  return [problemIn(file, IMPORT.untriedFailover(), steps.at(-1)?.line)];
}

/** A plain step in a block is doubted when a line that looks like a command was taken for its output. */
const strayNotes = (file: string, steps: readonly ExerciseStep[]): Problem[] =>
  steps
    .filter(({ form, reading }) => form === 'block' && reading.action === 'run' && reading.doubts.includes('run'))
    .map(({ text, line }) => problemIn(file, IMPORT.strayBeside(text.trim().split('\n', 1).join()), line));

/** Reads a text without playing it. Throws LabError if it has neither machines nor commands, or exceeds a limit. */
export async function readGuide(text: string, { file = 'guide', topology }: Options = {}): Promise<Guide> {
  const document = await readDocument({ file, text });
  const { source, matter } = document;
  if (source.entries.length === 0 && hostsOf(source).length === 0 && !matter.settings.site)
    throw new LabError([problemIn(file, IMPORT.noMachines())]);

  const { markdown, assumptions, omissions, originOf } = await guessExercise(document, { topology, isGuide: true });
  const traced = <Item extends { readonly line: number }>(item: Item) => ({ ...item, line: originOf(item.line) });

  const exercise = readExplicit(markdown, file);
  if (exercise.problems.length > 0) throw new LabError(exercise.problems.map(traced));

  const { settings } = exercise;
  const commands = commandsOf(exercise);
  const passages = passagesOf(exercise, commands);
  const title = exercise.title ?? titleOf(passages);
  const steps = [...commands.values()].map((command) => ({
    ...traced(command),
    inputLines: source.entries.find(({ line }) => line === originOf(command.line))?.inputLines,
  }));
  const shown = exercise.steps.filter(({ reading }) => reading.action === 'show');
  const doubts = [...openQuestions({ ...exercise, steps: shown }, file), ...strayNotes(file, exercise.steps)];

  return {
    topology: topology ?? (siteOf(settings) as TopologyFile),
    before: settings.before ?? '',
    password: settings.password,
    assumptions,
    title,
    markdown: labText(passages, { title }),
    steps,
    unplayed: [...doubts.map(traced), ...failoverNotes(file, steps)],
    omissions,
  };
}
