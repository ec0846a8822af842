/**
 * What a browser gets of a paper while the results are withheld. Everything here is chosen by name, so a field or file that labs
 * gain later stays on the server.
 */
import { isSecretExam } from '../../course/syllabus/secret-exam';
import { ANSWER_KEY, TASK_KEY } from '../../drills/lab-files';
import { RELEASE } from '../../kernel/release';
import type { LabFiles } from '../../lab/format/files';
import type { Lab } from '../../lab/format/model';
import { picturesIn, picturesOf } from '../../lab/format/pictures';
import { labFileOf, readLab } from '../../lab/format/read-lab';
import { withGuard } from '../../lab/format/reading/guards';
import type { CheckFile, GoalFile, LabFile } from '../../lab/format/schema';
import { SEALED_START, sittingKey } from '../../lab/format/sitting-key';
import { HIDDEN } from '../../lab/grading/display';
import { type FindLab, labWorld } from '../../lab/worlds/lab-world';
import { packSealedStart } from '../../lab/worlds/sealed-start';
import type { World } from '../../world/world';
import { visibleHistory } from '../feeds/visible-history';
import { paperBegunIn } from '../revisions/drawn-labs';

const DESCRIPTION = ['id', 'title', 'duration', 'subject', 'machines', 'topics'] as const;
const RULES = ['tools', 'enforcesLabels', 'locked', 'gradeAfterRestart', 'passMark'] as const;
const TEST = ['exam', 'promises', 'tolerated'] as const;

const GOAL_DESCRIPTION = ['id', 'text', 'level', 'topic', 'hidden', 'guard', 'choices', 'tries'] as const;
const GOAL_POINTS = ['weight', 'penalty', 'minimumLoss', 'partial'] as const;
const GOAL_CHECKS = ['checks', 'succeeds', 'keeps', 'settling', 'latched'] as const;

const PROGRESS = ['id', 'reached', 'locked', 'began', 'invariants', 'injected'] as const;

const GRADED_LATER = { ko: '수업 서버에서 채점합니다.', en: 'The class server grades this.' };

function pick<Value extends object, Key extends keyof Value>(value: Value, keys: readonly Key[]): Pick<Value, Key> {
  return Object.fromEntries(keys.filter((key) => key in value).map((key) => [key, value[key]])) as Pick<Value, Key>;
}

/** Draws the paper of `seed` from an exam's files, and sets its machines up. Throws LabError. */
export async function sealedEdition(exam: LabFiles, seed: number, find: FindLab, begunIn = RELEASE): Promise<LabFiles> {
  const paper = await paperBegunIn(begunIn, exam, seed);
  const lab = readLab(sittingKey('paper', 'sealed'), paper, seed);
  // A set-up that is watched stays out of the cache of start worlds, which no other paper could use.
  const start = await labWorld(lab, seed, find, [], { onProgress: () => {} });

  // A drawn paper is just called “Exam”.
  const { title } = isSecretExam(exam) ? readLab(null, exam) : lab;
  // These two files also tell what kind of lab it is.
  const emptyKeys = [ANSWER_KEY, TASK_KEY].filter((path) => Object.hasOwn(paper, path)).map((path) => [path, 'null']);

  return {
    ...textFiles(lab),
    ...Object.fromEntries(emptyKeys),
    'lab.yaml': JSON.stringify({ ...sealedLabFile(lab), title }),
    [SEALED_START]: packSealedStart(sealedWorld(start)),
  };
}

const downloadsOf = ({ handouts }: Lab) => handouts.filter(({ machine }) => machine === undefined);

function textFiles(lab: Lab): LabFiles {
  const { text, challenge, files } = lab;
  const texts = {
    'ko.md': text.ko,
    'en.md': text.en,
    ...(challenge && { 'challenge.ko.md': challenge.ko, 'challenge.en.md': challenge.en }),
  };

  const shown = Object.values(texts).flatMap(picturesIn);
  const pictures = picturesOf(files).filter((picture) => shown.some(({ path }) => path === picture));
  const downloads = downloadsOf(lab).map(({ from, content }) => [from, content]);
  return { ...pick(files, pictures), ...Object.fromEntries(downloads), ...texts };
}

function sealedLabFile(lab: Lab): LabFile {
  const file = labFileOf(lab.files, lab.values);
  // Such a test needs the healthy cluster, or the repairs of the other causes.
  const revealsCause = ANSWER_KEY in lab.files || lab.exam.some(({ noWorse }) => noWorse);

  return {
    ...pick(file, [...DESCRIPTION, ...RULES]),
    ...(lab.gradeAfterRestart || revealsCause ? { tolerated: 'all' } : pick(file, TEST)),
    edition: 'student',
    world: SEALED_START,
    files: downloadsOf(lab).map(({ from }) => ({ from })),
    goals: file.goals.map((goal) => sealedGoal(withGuard(goal), lab)),
  };
}

function sealedGoal(goal: GoalFile, { gradeAfterRestart }: Lab): GoalFile {
  const shown = pick(goal, [...GOAL_DESCRIPTION, ...GOAL_POINTS]);
  if (!gradeAfterRestart) return { ...shown, ...pick(goal, GOAL_CHECKS) };

  const { checks = [], latched, succeeds, hidden } = goal;
  const isQuestion = checks.some(({ answer }) => answer !== undefined);
  // The page notes the moment at which such a goal is met.
  const isWatched = Boolean(latched) && !succeeds && checks.every(isCondition);
  const placeholder = isQuestion ? { answer: "''" } : { holds: 'false' };
  const sent = isWatched ? checks.map((check) => pick(check, ['holds', 'always', 'each'])) : [placeholder];

  return {
    ...shown,
    ...(hidden && { text: HIDDEN }),
    latched: isWatched,
    checks: sent.map((check) => ({ ...check, otherwise: GRADED_LATER })),
  };
}

const isCondition = ({ holds, always, after, beforeRestart }: CheckFile) =>
  (holds ?? always) !== undefined && !after && !beforeRestart;

/** The machines keep their logs, which are the student's evidence. The simulator's own record of the set-up names the fault. */
function sealedWorld(world: World): World {
  return { ...world, history: [...visibleHistory(world)], lab: world.lab && pick(world.lab, PROGRESS) };
}
