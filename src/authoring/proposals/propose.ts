import type { LabFiles } from '../../lab/format/files';
import { commandBlocks } from '../../lab/format/tasks';
import { asksFor } from '../../lab/prover/mutants/task';
import type { ScriptStep } from '../../simulation/scripts/script';
import type { World } from '../../world/world';
import { attemptOf, delayedEnd } from '../chooser/attempt';
import { RightAttempts } from '../chooser/right-attempts';
import { uniqueId } from '../lab-yaml';
import type { ImportProgress } from '../messages';
import { gradableLab } from '../partial-lab';
import { captures, unique } from '../patterns';
import { addProposals } from './add-proposals';
import { GoalChooser } from './choose-goals';
import { exemptionsFor } from './exemptions';
import { proposeForText } from './fault-promises';
import type { ChosenGoal } from './goal-of';
import { PromiseChooser } from './promises';
import type { Proposal, Proposed } from './proposal';
import { nameOf, primitivesOf } from './selectors';
import { StateChooser } from './state-chooser';
import { tolerancesFor } from './tolerances';
import { offeredGoals, uncheckedValues } from './unchecked';

const NAME = /`([^`\s]+)`|\*\*([^*\s]+)\*\*|["“]([\w-]+)["”]|(?:\b(?:called|named)|이름은) ([\w-]+)/g;

const resourceIds = (world: World) => primitivesOf(world).flatMap(({ id, parents }) => [id, ...parents]);

/** The words that are printed as code, in bold or in quotes, or given as names, except ids that a right attempt doesn't use. */
async function prescribedWords(prose: string, solved: World, right: RightAttempts): Promise<Set<string>> {
  const words = new Set(captures(prose, NAME));

  for (const id of resourceIds(solved).filter((each) => words.has(each))) {
    const text = { ko: `이름이 ${id}인 리소스가 있습니다.`, en: `A resource is called ${id}.` };
    if (!(await right.allows({ text, isMetBy: ({ end }) => resourceIds(end).includes(id) }))) words.delete(id);
  }
  return words;
}

function proposalsOf(goals: readonly ChosenGoal[], steps: readonly ScriptStep[]): Proposal[] {
  const keys: string[] = [];

  return goals.map(({ name, goal, step, needs }) => {
    const key = uniqueId(`${name}${goal.latched ? ' once' : ''}${goal.guard ? ' kept' : ''}`, keys);
    keys.push(key);

    const lines = unique([...needs, step].flatMap((at) => steps[at]?.line ?? []));
    return { key, name, text: goal.text, goal, line: steps[step]?.line, lines };
  });
}

/**
 * Proposes goals and promises for a lab that has none, by trying its solution, and the solution without each step. The lab's
 * right attempts meet them too. Throws LabError if one of those can't be read.
 */
export async function propose(
  files: LabFiles,
  start: World,
  steps: readonly ScriptStep[],
  onProgress?: (progress: ImportProgress) => void,
): Promise<Proposed> {
  const source = files['lab.yaml'] ?? '';
  const text = { ko: files['ko.md'] ?? '', en: files['en.md'] ?? '' };
  const prose = `${text.ko}\n${text.en}`.replace(/^ *```[\s\S]*?^ *```/gm, '');
  const solved = { ...(await attemptOf([start], steps)), steps };
  const right = await RightAttempts.of(files, start);
  const context = {
    start,
    typed: steps.map(({ command }) => command).join('\n'),
    prose,
    shown: commandBlocks(`${text.ko}\n${text.en}`)
      .flatMap(({ lines, isTask }) => (isTask ? [] : lines))
      .join('\n'),
    prescribed: await prescribedWords(prose, solved.end, right),
    asksFor: (name: string, value: string) => asksFor({ text, challenge: null, goals: [] }, name, value),
  };
  const state = new StateChooser(context, solved, await delayedEnd(solved), right);
  const { goals, unnoticed } = await new GoalChooser(context, solved, state, right).choose((done, of) =>
    onProgress?.({ stage: 'goals', done, of }),
  );
  const unchecked = uncheckedValues(steps, goals, state.unchecked(), unnoticed);
  const proposals = proposalsOf(goals, steps);

  onProgress?.({ stage: 'faults', done: 0, of: 2 });
  const withGoals = addProposals(source, proposals, []);
  const lab = gradableLab({ ...files, 'lab.yaml': withGoals }) ?? undefined;
  const tolerances = await tolerancesFor({ ...context, world: solved.end }, right, lab);
  const selectorOf = (id: string) => {
    const primitive = primitivesOf(solved.end).find((each) => each.id === id);
    return primitive ? nameOf(primitive, { ...context, world: solved.end }).selector : id;
  };
  onProgress?.({ stage: 'faults', done: 1, of: 2 });
  const chooser = new PromiseChooser(solved.end, withGoals, selectorOf, right);
  const usual = steps.length > 0 ? await chooser.usual() : [];
  const commands = `${context.typed}\n${context.shown}`;
  const described = await proposeForText({ prose, commands }, chooser, usual);

  const waived = [...state.waived(), ...right.waived];
  const exempt = lab ? await exemptionsFor(lab, solved, right) : [];
  return {
    proposals: [...proposals, ...usual, ...described.promises],
    offers: proposalsOf(offeredGoals(state.unchecked(), goals), steps),
    unnoticed,
    unchecked,
    unkept: described.unkept,
    waived,
    exempt,
    ...tolerances,
  };
}
