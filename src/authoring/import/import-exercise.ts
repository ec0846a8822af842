import { groupBy } from '../../kernel/group';
import { LAB_FORMAT } from '../../lab/format/features';
import type { LabFiles } from '../../lab/format/files';
import { LIMITS } from '../../lab/format/limits';
import { LabError, type Problem, problemIn } from '../../lab/format/problem';
import { readLab } from '../../lab/format/read-lab';
import { exemptionOf } from '../../lab/prover/unchecked';
import { type FindLab, labWorld } from '../../lab/worlds/lab-world';
import type { Language } from '../../text/translated';
import type { World } from '../../world/world';
import { SEED, withItems, yamlText } from '../lab-yaml';
import { setupOnlyLab } from '../partial-lab';
import { addProposals, idsFor } from '../proposals/add-proposals';
import { propose } from '../proposals/propose';
import { promptFor, stepsOf, stepText } from '../script-text';
import { editedFile } from './entries';
import { asidesIn, type Command, entriesByPart, passagesOf } from './exercise';
import { commandTest } from './known-commands';
import { labText } from './lab-text';
import { IMPORT } from './messages';
import { gradingNotes, nodeNotes, readingNotes } from './notes';
import { failuresIn, type Played, type Rehearsal, rehearse } from './rehearse';
import { renamingFor } from './renaming';
import { solutionText } from './solution-text';
import { assumedNodes, type Start, startsFor, withoutPackages } from './starts';
import { frontMatterOf, titleOf } from './title';

export interface Exercise {
  /** The name of its file, for messages. */
  readonly file: string;
  readonly text: string;
}

export interface Imported {
  readonly files: LabFiles;
  readonly world: string;
  /** The author's names and addresses, and what they became. */
  readonly renamed: readonly (readonly [from: string, to: string])[];
  /** The lines that failed. */
  readonly problems: readonly Problem[];
  /** What the author should know besides. */
  readonly notes: readonly Problem[];
}

interface Options {
  readonly id: string;
  readonly find: FindLab;
  /** The start world, instead of the one that fits best. */
  readonly world?: string;
}

/** Makes a lab of an exercise in Markdown, or of a terminal's transcript. Throws LabError if there is nothing to play. */
export async function importExercise(
  { file, text: written }: Exercise,
  { id, find, world }: Options,
): Promise<Imported> {
  if (written.length > LIMITS.text) throw new LabError([problemIn(file, IMPORT.tooLong(LIMITS.text))]);
  const { body: original, duration, unused, ...matter } = frontMatterOf(plainText(written));
  const isCommand = await commandTest();
  const entries = [...entriesByPart(original, isCommand).values()].flat();
  if (entries.length === 0) throw new LabError([problemIn(file, IMPORT.noCommands())]);

  const { text, changes, machines, nodes: named } = renamingFor(original, entries);
  const setsUp = entries.some(({ command }) => command.includes('pcs cluster setup'));
  // Fence devices are made for every node.
  const namesAll = entries.some(({ command }) => /\bpcmk_host_(list|map)=/.test(command));
  const isComplete =
    setsUp ||
    (named.length > 1 && (namesAll || !entries.some(({ command }) => /\bpcs /.test(withoutPackages(command)))));
  const nodes = isComplete && named.length > 0 ? named : assumedNodes(text, named);
  const passages = passagesOf(text, isCommand, { machines, nodes });
  const commands = passages.flatMap((passage) => passage.commands);
  if (commands.flatMap((command) => command.machines).length > LIMITS.commands)
    throw new LabError([problemIn(file, IMPORT.tooManyCommands(LIMITS.commands))]);

  const language: Language = /\p{Script=Hangul}/u.test(text) ? 'ko' : 'en';
  const title = matter.title ?? titleOf(passages) ?? file.replace(/^.*[/\\]|\.\w+$/g, '');
  const terminals = [...new Set([...nodes, ...commands.flatMap((command) => command.machines)])];
  const draftOf = ({ world, before }: Start): LabFiles => ({
    'lab.yaml': `${yamlText({ id, format: LAB_FORMAT, title, duration, world, machines: terminals })}\ngoals: []\n`,
    [`${language}.md`]: labText(passages, title, new Map(), new Map()),
    ...(before && { 'before.sh': before }),
  });

  const starts = world === undefined ? startsFor(commands, nodes) : [{ world }];
  const { start, begun, ...rehearsal } = await bestStart(starts, commands, (each) =>
    labWorld(readLab(null, setupOnlyLab(draftOf(each))), SEED, find),
  );
  const { steps } = rehearsal;
  const draft = draftOf(start);
  const solution = steps.filter(({ error }) => error === undefined);
  const proposed = await propose(draft, begun, solution);
  const { proposals, unnoticed, tolerated } = proposed;
  // They stay in the solution, where a later step may need them, and every proof warns of them.
  const exempt = new Set(unnoticed.flatMap((step) => stepsOf(stepText(step))).map(exemptionOf));

  const source = draft['lab.yaml'] ?? '';
  const links = [...idsFor(source, proposals)].flatMap(([{ line }, goal]) => (line ? [[goal, line] as const] : []));
  const graded = addProposals(source, proposals, tolerated, language) ?? source;
  const files = {
    ...draft,
    'lab.yaml': withItems(graded, 'exempt', [...exempt]) ?? graded,
    [`${language}.md`]: labText(passages, title, new Map(links), rehearsal.ofUsers),
    'solution.sh': solutionText(steps, language),
  };
  const notes = [
    ...(unused.length > 0 ? [problemIn(file, IMPORT.frontMatter(unused.join(', ')))] : []),
    ...readingNotes(file, passages, asidesIn(text, isCommand), isCommand),
    ...nodeNotes(file, commands, text),
    ...gradingNotes(file, begun, rehearsal, proposed),
  ];
  const problems = [
    ...failuresOf(file, steps),
    ...(proposals.some(({ goal }) => goal) ? [] : [problemIn(file, IMPORT.noGoals())]),
  ];
  return { files, world: start.world, renamed: changes, problems, notes };
}

/** Without what terminals and other systems add. */
const plainText = (text: string) =>
  text
    .replace(/^\ufeff/, '')
    .replace(/\r+\n|\r/g, '\n')
    .replace(/\x1b(\[[\d;?]*[A-Za-z]|\][^\x07]*\x07)/g, '')
    .replace(/[\u00a0\u3000]/g, ' ');

/** The first start in which nothing fails, or else the one in which least does. */
async function bestStart(
  starts: readonly Start[],
  commands: readonly Command[],
  build: (start: Start) => Promise<World>,
) {
  let best: (Rehearsal & { start: Start; begun: World }) | undefined;
  for (const start of starts) {
    const failuresMax = best ? failuresIn(best.steps) - 1 : Number.POSITIVE_INFINITY;
    if (failuresMax < 0) break;
    const begun = await build(start);
    const rehearsal = await rehearse(begun, commands, failuresMax);
    if (rehearsal) best = { ...rehearsal, start, begun };
  }
  return best as NonNullable<typeof best>;
}

function failuresOf(file: string, steps: readonly Played[]): Problem[] {
  const failed = steps.filter(({ error }) => error !== undefined);
  return [...groupBy(failed, ({ line }) => line)].map(([line, alike]) => {
    const [{ user, command, error = '' }] = alike;
    const path = editedFile(command.split('; ').at(-1) ?? '');
    const machines = alike.map(({ machine }) => machine).join();
    return problemIn(
      file,
      path ? IMPORT.editor(path) : IMPORT.failed(promptFor(machines, user) + command, error),
      line,
    );
  });
}
