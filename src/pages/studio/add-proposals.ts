import { quoteIfNeeded } from '../../shell/bash/quote';
import { fieldsOf, goalIds, uniqueId, withItems } from './lab-yaml';
import type { Proposal } from './sandbox/proposals';
import type { Step } from './script-text';

/**
 * Adds the chosen proposals to lab.yaml as goals, with hints derived from the solution. Returns null if the file can't
 * be extended.
 */
export function addProposals(source: string, chosen: readonly Proposal[], steps: readonly Step[]): string | null {
  const ids = goalIds(fieldsOf(source));
  const named = chosen.map((proposal) => {
    const id = uniqueId(proposal.name, ids);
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

/** Builds one hint per solution step. Each applies only once the previous step's effect is present. */
function hintsOf(goals: readonly (Proposal & { id: string })[], steps: readonly Step[]) {
  const milestones = goals
    .flatMap(({ id, checks }) => checks.flatMap(({ holds, step }) => (step === null ? [] : { id, holds, step })))
    .sort((one, other) => one.step - other.step);
  return milestones.flatMap((milestone) => {
    const sameGoal = milestones.filter(({ id }) => id === milestone.id);
    const sameStep = sameGoal.filter(({ step }) => step === milestone.step);
    if (sameStep[0] !== milestone) return [];
    const previous = milestones.findLast(({ step }) => step < milestone.step);
    const open = sameGoal.length > sameStep.length && `!(${sameStep.map(({ holds }) => holds).join(' && ')})`;
    const when = [previous?.holds, open].filter(Boolean).join(' && ');
    const { machine, command } = steps[milestone.step] as Step;
    // Include the preceding steps that no goal detects, since they prepare this one.
    const lines = steps
      .slice((previous?.step ?? -1) + 1, milestone.step + 1)
      .filter((step) => step.machine === machine)
      .map((step) => (step.user === 'root' ? step.command : `su - ${step.user} -c ${quoteIfNeeded(step.command)}`));
    const commandName =
      command.replace(/^(?:(?:cd|sleep) \S+; )+/, '').match(/^\S+(?: [a-z-]+(?= |$)){0,2}/)?.[0] ?? command;
    const [tool] = commandName.split(' ');
    return {
      goal: milestone.id,
      ...(when && { when }),
      nudge: { ko: `${machine}에서 ${tool} 명령을 살펴봅니다.`, en: `Look at what ${tool} can do on ${machine}.` },
      diagnosis: { ko: `${commandName} 명령이 필요합니다.`, en: `It takes ${commandName}.` },
      command: { machine, type: lines.join('\n') },
    };
  });
}
