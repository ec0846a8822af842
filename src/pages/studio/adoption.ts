import { quoteIfNeeded } from '../../shell/bash/quote';
import type { Proposal } from './bench/proposals';
import { fieldsOf, freeId, goalIds, withItems } from './lab-yaml';
import type { Step } from './script-text';

/** lab.yaml with proposals as goals, and with hints that lead there along the solution. Null: it can't be added to. */
export function adopt(source: string, chosen: readonly Proposal[], steps: readonly Step[]): string | null {
  const ids = goalIds(fieldsOf(source));
  const named = chosen.map((proposal) => {
    const id = freeId(proposal.name, ids);
    ids.push(id);
    return { ...proposal, id };
  });
  const goals = named.map(({ id, text, settling, checks }) => ({
    id,
    text,
    ...(settling && { settling }),
    checks: checks.map(({ holds, otherwise }) => ({ holds, otherwise })),
  }));
  const withGoals = withItems(source, 'goals', goals);
  return withGoals && withItems(withGoals, 'hints', fieldsOf(source).unaided ? [] : hintsOf(named, steps));
}

/** A hint fits once what the step before it brings about is there: till then, that one's hint is given. */
function hintsOf(goals: readonly (Proposal & { id: string })[], steps: readonly Step[]) {
  const marks = goals
    .flatMap(({ id, checks }) => checks.flatMap(({ holds, step }) => (step === null ? [] : { id, holds, step })))
    .sort((one, other) => one.step - other.step);
  return marks.flatMap((mark) => {
    const own = marks.filter(({ id }) => id === mark.id);
    const together = own.filter(({ step }) => step === mark.step);
    if (together[0] !== mark) return [];
    const former = marks.findLast(({ step }) => step < mark.step);
    const open = own.length > together.length && `!(${together.map(({ holds }) => holds).join(' && ')})`;
    const when = [former?.holds, open].filter(Boolean).join(' && ');
    const { machine, command } = steps[mark.step] as Step;
    // Steps that no goal notices prepare the next one.
    const lines = steps
      .slice((former?.step ?? -1) + 1, mark.step + 1)
      .filter((step) => step.machine === machine)
      .map((step) => (step.user === 'root' ? step.command : `su - ${step.user} -c ${quoteIfNeeded(step.command)}`));
    const words = command.replace(/^(?:(?:cd|sleep) \S+; )+/, '').match(/^\S+(?: [a-z-]+(?= |$)){0,2}/)?.[0] ?? command;
    const [tool] = words.split(' ');
    return {
      goal: mark.id,
      ...(when && { when }),
      nudge: { ko: `${machine}에서 ${tool} 명령을 살펴봅니다.`, en: `Look at what ${tool} can do on ${machine}.` },
      diagnosis: { ko: `${words} 명령이 필요합니다.`, en: `It takes ${words}.` },
      command: { machine, type: lines.join('\n') },
    };
  });
}
