import { toolSetOf } from '../../kernel/tool-set';
import type { LabFiles } from '../format/files';
import { FIELDS } from '../format/mistakes';
import { LabError, type Problem } from '../format/problem';
import { readLab } from '../format/read-lab';
import { labWorld, withChosenTools } from '../worlds/lab-world';
import { findingOf, type Proof, ProofLog } from './finding';
import { missingHints } from './missing-hints';
import { type ProverOptions, prove } from './prover';
import { review } from './review';
import { untouchedTranslations } from './translations';

export interface CheckOptions extends ProverOptions {
  /** The name of the lab's folder, where it has one. */
  readonly id?: string;
  /** Finds what is unanswered in the exercise that the lab was imported from. */
  readonly findQuestions?: (files: LabFiles) => readonly Problem[];
}

const TITLES = {
  read: { ko: '실습을 읽을 수 있습니다', en: 'the lab can be read' },
  review: { ko: '실습 파일에 잘못이 없습니다', en: 'its author meant what it says' },
  solution: { ko: '실습을 끝까지 실행할 수 있습니다', en: 'the lab can be played to its end' },
};

const MISSING_HINT = { ko: '힌트가 없습니다', en: 'a hint is missing' };
const OPEN_QUESTION = { ko: '확인이 필요합니다', en: 'open question' };

async function begin(files: LabFiles, { id, seed = 1, find, tools }: CheckOptions) {
  const lab = readLab(id ?? null, files, seed);
  const start = await withChosenTools(lab, await labWorld(lab, seed, find, id === undefined ? [] : [id]), tools);
  return { lab, start, problems: await review(lab, start, find) };
}

/** Finds problems in a lab's files and start world. Fast, because it plays no solution. */
export async function reviewLab(files: LabFiles, options: CheckOptions): Promise<Problem[]> {
  try {
    return (await begin(files, options)).problems;
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return [...error.problems];
  }
}

/** Reads, reviews and proves a lab. Everything that is wrong with it becomes a finding or a warning. */
export async function checkLab(files: LabFiles | Promise<LabFiles>, options: CheckOptions): Promise<Proof> {
  const log = new ProofLog(options);
  let stage: keyof typeof TITLES = 'read';
  try {
    const { lab, start, problems } = await begin(await files, options);
    if (lab.isStudentEdition) throw new LabError([lab.source.problem(['edition'], FIELDS.studentEdition())]);
    stage = 'review';
    if (problems.length > 0) throw new LabError(problems);
    for (const problem of untouchedTranslations(lab.files)) log.advise(findingOf(stage, TITLES[stage], [problem]));
    for (const problem of lab.hasHints && lab.hints.length > 0 ? missingHints(lab) : [])
      log.advise({ ...findingOf(stage, TITLES[stage], [problem]), title: MISSING_HINT });
    for (const problem of options.findQuestions?.(lab.files) ?? [])
      log.advise({ ...findingOf(stage, TITLES[stage], [problem]), title: OPEN_QUESTION });
    stage = 'solution';
    return {
      ...(await prove(lab, options, start, log)),
      ...(options.tools !== undefined && { tools: toolSetOf(start) }),
    };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    for (const problem of error.problems) log.add(findingOf(stage, TITLES[stage], [problem]));
    return log.proofOf(options.id ?? '');
  }
}
