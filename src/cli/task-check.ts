import { codeOfExam, codeOfTask, type ExamPlan } from '../drills/tasks/code';
import { drawExam } from '../drills/tasks/draw-exam';
import type { Kind } from '../drills/tasks/kind';
import { type Finding, type ProofOptions, proveExam, proveTask } from '../drills/tasks/prove-task';
import { drawTask } from '../drills/tasks/task';
import { CliError } from './cli-error';

interface Proof {
  readonly code: string;
  readonly base: string;
  /** A task's requirement, or an exam's tasks and fault. */
  readonly parts: readonly string[];
  readonly findings: readonly Finding[];
}

/** Proves each requirement on each base, with the first `count` seeds that draw it. */
export async function* taskProofs(
  kinds: readonly Kind[],
  { seed: from, edition }: ExamPlan,
  count: number,
  options: ProofOptions,
): AsyncGenerator<Proof> {
  for (const kind of kinds) {
    const left = new Map(
      kind.bases.flatMap((base) => kind.requirements.map(({ id }) => [`${base} ${id}`, count] as [string, number])),
    );

    for (let seed = from; [...left.values()].some(Boolean); seed++) {
      const task = drawTask(kind, seed);
      const { base, requirement } = task;
      const form = `${base} ${requirement.id}`;
      const wanted = left.get(form);
      if (!wanted) continue;

      left.set(form, wanted - 1);
      yield {
        code: codeOfTask(kind.id, seed, edition),
        base,
        parts: [requirement.id],
        findings: await proveTask(task, options),
      };
    }
  }
}

export async function* examProofs(
  library: readonly Kind[],
  first: ExamPlan,
  count: number,
  options: ProofOptions,
): AsyncGenerator<Proof> {
  for (let seed = first.seed; seed < first.seed + count; seed++) {
    const plan = { ...first, seed };
    const exam = drawExam(library, plan);
    const parts = [...exam.tasks.map(({ kind, requirement }) => `${kind.id}/${requirement.id}`), exam.cause.id];

    yield { code: codeOfExam(plan), base: exam.tasks[0].base, parts, findings: await proveExam(exam, options) };
  }
}

/** Returns the exit status. */
export async function printProofs(proofs: AsyncIterable<Proof>, isJson: boolean): Promise<number> {
  const outcomes: boolean[] = [];
  for await (const proof of proofs) {
    if (proof.findings.length === 0) continue;

    const holds = proof.findings.every((finding) => finding.holds);
    outcomes.push(holds);
    process.stdout.write(`${isJson ? JSON.stringify({ ...proof, holds }) : proofText(proof)}\n`);
  }
  if (outcomes.length === 0) throw new CliError('none of these demands applies');

  if (!isJson) process.stdout.write(`${outcomes.filter(Boolean).length} of ${outcomes.length} proved\n`);
  return outcomes.every(Boolean) ? 0 : 1;
}

function proofText({ code, base, parts, findings }: Proof): string {
  const failed = findings.filter(({ holds }) => !holds);
  const problems = failed.flatMap(({ demand, seen }) =>
    (seen.length > 0 ? seen : ['it passes, but must fail']).map((line) => `     ${demand}: ${line}`),
  );

  return [`${failed.length === 0 ? 'ok  ' : 'FAIL'} ${code}, ${base}: ${parts.join(' + ')}`, ...problems].join('\n');
}
