/** Turns any text into explicit Markdown. What the text states is kept, and each doubt is marked as a question. */

import { LabError, type Problem, problemIn } from '../../lab/format/problem';
import type { TopologyFile } from '../../lab/format/schema';
import { asTranslated, type Translated } from '../../text/translated';
import { siteOf } from '../build/start';
import { titleOf, titleOfFile } from '../build/title';
import { fencedAt } from '../explicit/fences';
import { frontMatterOf, withSettings, withTitle } from '../explicit/front-matter';
import { EXERCISE_FILE, type ExerciseStep, type Settings } from '../explicit/model';
import { withStatedNodes } from '../explicit/nodes';
import { readExplicit } from '../explicit/read';
import { readWords, wordsOf } from '../explicit/words';
import { IMPORT } from '../messages';
import { captures, unique } from '../patterns';
import { inCourseWorld } from './course-worlds';
import { asidesIn } from './exercise';
import { explicitBody } from './explicit-body';
import { isUpToDate, statedStart, withGuesses } from './guessed-settings';
import { type Omission, omissionsIn } from './omissions';
import { checkCount, type Document, onOwnSite, type Staging } from './reading';
import { namesNoMachine } from './stated';

export interface Guessed {
  readonly markdown: string;
  /** The line of the text that a line of `markdown` comes from. */
  readonly originOf: (line: number) => number;
  /** At the lines of the text. */
  readonly omissions: readonly Omission[];
  /** What the text takes for granted, and the start supplies. */
  readonly assumptions: readonly Translated[];
}

export interface GuessOptions {
  /** One of the course's start worlds. */
  readonly world?: string;
  /** The machines, instead of those that are inferred or stated. */
  readonly topology?: TopologyFile;
  /** The cluster's nodes, instead of those that are inferred or stated. */
  readonly nodes?: readonly string[];
  /** Hides every command that changes something from students. */
  readonly asTasks?: boolean;
  /** It won't be graded, so nothing in it needs confirming. */
  readonly isGuide?: boolean;
  /** The name that the text's file had. It is the title of a text without one. */
  readonly formerName?: string;
}

function givenSettings({ matter }: Document, { world, topology, nodes, asTasks, isGuide }: GuessOptions): Settings {
  return {
    ...matter.settings,
    ...(nodes && withStatedNodes(matter.settings, nodes)),
    ...(world !== undefined && { world, site: undefined }),
    ...(topology && { site: topology, world: undefined }),
    ...(isGuide && { world: undefined }),
    ...(asTasks && { tasks: true }),
  };
}

/** A misspelt word must not be replaced by a guess. Other fences may have words for other tools. */
function misspeltFences({ file, source, matter }: Document): Problem[] {
  const lines = source.text.split('\n');

  return readExplicit(source.text, file).problems.filter(({ line }) => {
    const { language, stated, unknown } = readWords(fencedAt(lines, line - 1)?.info ?? '');
    const isPlaced = stated.machines && !namesNoMachine(stated.machines);
    const isOurs = isPlaced && (language === 'sh' || stated.file || matter.settings.version);
    return isOurs && unknown.length > 0;
  });
}

async function staged(document: Document, settings: Settings, isGuide = false): Promise<Staging> {
  const { world, nodes } = settings;
  const topology = siteOf(statedStart(settings));
  if (world !== undefined && !topology) return inCourseWorld(document, world, nodes);
  return onOwnSite(document, { topology, nodes, isGraded: !isGuide });
}

const statementOf = (steps: readonly ExerciseStep[]) =>
  JSON.stringify(steps.map(({ reading, text }) => [wordsOf('', reading), text]));

/** Throws LabError if there is no command, or if what is stated can't be read. */
export async function guessExercise(document: Document, options: GuessOptions = {}): Promise<Guessed> {
  const { file, matter, source, isCommand } = document;
  const misspelt = misspeltFences(document);
  if (misspelt.length > 0) throw new LabError(misspelt);

  const asides = asidesIn(source.text, isCommand);
  checkCount(file, asides.length);

  const { version, nodes: earlier } = matter.settings;
  if (version && options.nodes && options.nodes.join() !== earlier?.join())
    throw new LabError([problemIn(file, IMPORT.otherNodes())]);

  const given = givenSettings(document, options);
  if (source.entries.length === 0 && !given.version && asides.length === 0 && !options.isGuide)
    throw new LabError([problemIn(file, IMPORT.noCommands())]);

  const staging = await staged(document, given, options.isGuide);
  const body = explicitBody(document, staging, asides).slice(matter.head.split('\n').length - 1);
  const text =
    matter.head +
    body
      .map((line) => line.text)
      .join('\n')
      .replace(/\s*$/, '\n');

  const { steps } = readExplicit(text);
  const { topology: site, nodes, before, password, invented = [] } = staging;
  // Commands needn't name every node, and no sentence is trusted with their number.
  const doubted = [...(given.nodes === undefined ? nodes : []), ...invented];
  const asked = doubted.length > 0 && !options.isGuide && { invented: unique([...(given.invented ?? []), ...doubted]) };
  const start: Settings = isUpToDate(given, steps)
    ? { version: 1, ...given }
    : withGuesses({ ...given, ...asked, nodes }, { site, before, password }, steps);

  const hasGuesses = !options.isGuide && statementOf(steps) !== statementOf(readExplicit(source.text).steps);
  const settings = hasGuesses ? { ...start, unconfirmed: true } : start;

  // The explicit Markdown is saved under another name.
  const name = options.formerName ?? file;
  const isNamedByFile = !given.version && !options.isGuide && name !== EXERCISE_FILE;
  const hasTitle = /^title:/m.test(matter.head) || titleOf(staging.passages) !== undefined;
  const markdown = withSettings(isNamedByFile && !hasTitle ? withTitle(text, titleOfFile(name)) : text, settings);

  const firstLine = frontMatterOf(markdown).head.split('\n').length;
  const remarks = captures(settings.before ?? '', /(?:^|\n\n)# (.*)/g).map(asTranslated);
  return {
    markdown,
    originOf: (line) => body[line - firstLine]?.origin ?? 1,
    omissions: omissionsIn(staging.passages, asides),
    assumptions: settings.before === before ? staging.assumptions : remarks,
  };
}
