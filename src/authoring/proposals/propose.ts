import { featuresOf } from '../../lab/format/features';
import type { LabFiles } from '../../lab/format/files';
import { asksFor } from '../../lab/prover/mutants/task';
import type { ScriptStep } from '../../simulation/scripts/script';
import type { World } from '../../world/world';
import type { ImportProgress } from '../import/messages';
import { fieldsOf } from '../lab-yaml';
import { gradableLab } from '../partial-lab';
import { afterIdling } from '../run-step';
import { captures } from '../site/source';
import { addProposals } from './add-proposals';
import { attemptOf } from './attempt';
import { GoalChooser } from './choose-goals';
import { proposePromises } from './promises';
import type { Proposed } from './proposal';
import { nameOf, primitivesOf } from './selectors';
import { StateChooser } from './state-chooser';
import { tolerancesFor } from './tolerances';
import { uncheckedValues } from './unchecked';

/** Long enough to change a timestamp's minutes and seconds. */
const DELAY_MS = 61_000;

const NAME = /`([^`\s]+)`|\*\*([^*\s]+)\*\*|["“]([\w-]+)["”]|(?:\b(?:called|named)|이름은) ([\w-]+)/g;

/** The words that are printed as code, in bold or in quotes, or given as names. */
const emphasizedWords = (prose: string) => new Set(captures(prose, NAME));

/** Proposes the goals and promises that a draft lacks, by trying its solution, and the solution without each step. */
export async function propose(
  files: LabFiles,
  start: World,
  steps: readonly ScriptStep[],
  onProgress?: (progress: ImportProgress) => void,
): Promise<Proposed> {
  const source = files['lab.yaml'] ?? '';
  const text = { ko: files['ko.md'] ?? '', en: files['en.md'] ?? '' };
  const prose = `${text.ko}\n${text.en}`.replace(/^ *```[\s\S]*?^ *```/gm, '');
  const context = {
    start,
    typed: steps.map(({ command }) => command).join('\n'),
    prose,
    prescribed: emphasizedWords(prose),
    asksFor: (name: string, value: string) => asksFor({ text, challenge: null, goals: [] }, name, value),
  };
  const solved = await attemptOf([start], steps);
  const delayed = await attemptOf([await afterIdling(start, DELAY_MS)], steps);
  const existing = gradableLab(files)?.goals ?? [];
  const state = new StateChooser(context, solved, delayed.end, existing);
  const { goals, unnoticed } = await new GoalChooser(context, steps, solved, existing, state).choose((done, of) =>
    onProgress?.({ stage: 'goals', done, of }),
  );
  const unchecked = uncheckedValues(steps, goals, state.unchecked(), unnoticed);
  const proposals = goals.map(({ name, goal, step }) => ({ name, text: goal.text, goal, line: steps[step]?.line }));

  onProgress?.({ stage: 'faults', done: 0, of: 2 });
  const withGoals = addProposals(source, proposals, []) ?? '';
  const lab = gradableLab({ ...files, 'lab.yaml': withGoals }) ?? undefined;
  const tolerances = await tolerancesFor(start, solved.end, prose, lab);
  const { format = 1, promises: stated } = fieldsOf(source);
  const lacksPromises = featuresOf({ format: Number(format) }).promises && !stated && steps.length > 0;
  const selectorOf = (id: string) => {
    const primitive = primitivesOf(solved.end).find((each) => each.id === id);
    return primitive ? nameOf(primitive, { ...context, world: solved.end }).selector : id;
  };
  onProgress?.({ stage: 'faults', done: 1, of: 2 });
  const promises = lacksPromises ? await proposePromises(solved.end, withGoals, selectorOf) : [];
  return { proposals: [...proposals, ...promises], unnoticed, unchecked, ...tolerances };
}
