import type { LabFiles } from '../format/files';
import { LabError, type Problem } from '../format/problem';
import { readLab } from '../format/read-lab';
import { labWorld } from '../worlds/lab-world';
import { type Finding, findingOf, type Proof } from './finding';
import { type ProverOptions, prove } from './prover';
import { review } from './review';

export interface CheckOptions extends ProverOptions {
  /** The name of the lab's folder, where it has one. */
  readonly id?: string;
}

const TITLES = {
  read: { ko: '실습을 읽을 수 있습니다', en: 'the lab can be read' },
  review: { ko: '쓴 내용이 의도와 맞습니다', en: 'its author meant what it says' },
  solution: { ko: '실습을 끝까지 실행할 수 있습니다', en: 'the lab can be played to its end' },
};

async function begin(files: LabFiles, { id, seed = 1, find }: CheckOptions) {
  const lab = readLab(id ?? null, files, seed);
  const start = await labWorld(lab, seed, find, id === undefined ? [] : [id]);
  return { lab, start, problems: await review(lab, start, find) };
}

/** What is wrong with a lab's files and its start: quick, as no solution is played. */
export async function reviewLab(files: LabFiles, options: CheckOptions): Promise<Problem[]> {
  try {
    return (await begin(files, options)).problems;
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return [...error.problems];
  }
}

/** Reads, reviews and proves a lab. Whatever is wrong with it is a finding. */
export async function checkLab(files: LabFiles | Promise<LabFiles>, options: CheckOptions): Promise<Proof> {
  const findings: Finding[] = [];
  const report = (finding: Finding) => {
    findings.push(finding);
    options.report?.(finding);
  };
  let stage: keyof typeof TITLES = 'read';
  try {
    const { lab, start, problems } = await begin(await files, options);
    stage = 'review';
    // What it can't mean can't be proved either.
    if (problems.length > 0) throw new LabError(problems);
    stage = 'solution';
    return await prove(lab, { ...options, report }, start);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    for (const problem of error.problems) report(findingOf(stage, TITLES[stage], [problem]));
    return { lab: options.id ?? '', holds: false, findings };
  }
}
