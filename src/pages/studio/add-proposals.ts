import { featuresOf } from '../../lab/format/features';
import { quoteIfNeeded } from '../../shell/bash/quote';
import { inBoth } from '../../text/translated';
import { hintMessages } from './hint-messages';
import { fieldsOf, goalIds, uniqueId, withItems } from './lab-yaml';
import type { Proposal, Tolerated } from './sandbox/proposal';
import type { Step } from './script-text';

/**
 * Adds the chosen proposals to lab.yaml as goals and promises, with hints derived from the solution. Returns null if the file can't
 * be extended.
 */
export function addProposals(
  source: string,
  chosen: readonly Proposal[],
  steps: readonly Step[],
  tolerated: Tolerated,
): string | null {
  const ids = goalIds(fieldsOf(source));
  const named = chosen
    .filter(({ promise }) => !promise)
    .map((proposal) => {
      const id = uniqueId(proposal.name, ids);
      ids.push(id);
      return { ...proposal, id };
    });
  const goals = named.map(({ id, text, settling, checks, invariant }) => ({
    id,
    text,
    ...(settling && { settling }),
    ...(invariant?.guard && { guard: true }),
    ...(invariant ? { checks: [invariant.check] } : checkFields(checks)),
  }));
  const withGoals = withItems(withTolerated(source, tolerated), 'goals', goals);
  const promises = chosen.flatMap(({ promise }) => promise ?? []);
  const withPromises = withGoals && withItems(withGoals, 'promises', promises);
  return (
    withPromises &&
    withItems(
      withPromises,
      'hints',
      fieldsOf(source).unaided ? [] : [...repairsOf(named, steps), ...hintsOf(named, steps)],
    )
  );
}

/** Shell commands where they can tell, since every instructor can read and change those. */
function checkFields(checks: Proposal['checks']) {
  const commands = checks.flatMap(({ succeeds }) => succeeds ?? []);
  if (commands.length < checks.length) return { checks: checks.map(({ holds, otherwise }) => ({ holds, otherwise })) };
  return { succeeds: commands.length === 1 ? commands[0] : commands };
}

/** The comment marks the line as the studio's, so that it is replaced once the solution builds a cluster. */
const TOLERATE_ALL = '\ntolerated: all # no cluster\n';

function withTolerated(written: string, wanted: Tolerated): string {
  const source = written.replace(TOLERATE_ALL, '\n');
  const { format, passMark, gradeAfterRestart, exam, tolerated = [] } = fieldsOf(source);
  const hasOwnTest = Array.isArray(exam) && exam.some((trial) => trial?.noWorse);
  const isTested =
    featuresOf({ format: Number(format ?? 1) }).effects && !passMark && !gradeAfterRestart && !hasOwnTest;
  if (!isTested || !Array.isArray(tolerated)) return written;
  if (wanted === 'all') return 'tolerated' in fieldsOf(written) ? written : written + TOLERATE_ALL;
  const added = wanted.filter((id) => !tolerated.some((each) => (each?.weakness ?? each) === id));
  return withItems(source, 'tolerated', added) ?? source;
}

/** Hints for a step that was typed with a slip. */
function repairsOf(goals: readonly (Proposal & { id: string })[], steps: readonly Step[]) {
  return goals.flatMap(({ id, checks }) =>
    checks.flatMap(({ holds, repair, step }) =>
      repair && step !== null
        ? {
            goal: id,
            when: `${repair.when} && !(${holds})`,
            nudge: inBoth((language) => hintMessages[language].compare),
            diagnosis: inBoth((language) => hintMessages[language][repair.slip ?? 'differs']),
            command: { machine: (steps[step] as Step).machine, type: repair.command },
          }
        : [],
    ),
  );
}

/** What the first two rungs say of a step. The recorder writes an edit in an editor as `cat > FILE`. */
function wordingOf({ machine, command }: Step) {
  const [line = ''] = command.replace(/^(?:(?:cd|sleep) \S+; )+/, '').split('\n');
  const file = /^(?:(?:cat|echo|printf) .*?>+ *|sed -i .* )([\w/.~-]+)(?: <<\S+)?$/.exec(line)?.[1];
  if (file)
    return {
      nudge: inBoth((language) => hintMessages[language].lookAtFile(file, machine)),
      diagnosis: inBoth((language) => hintMessages[language].edit(file)),
    };
  const commandName = line.match(/^\S+(?: [a-z-]+(?= |$)){0,2}/)?.[0] ?? line;
  const [tool = ''] = commandName.split(' ');
  return {
    nudge: inBoth((language) => hintMessages[language].lookAtCommand(tool, machine)),
    diagnosis: inBoth((language) => hintMessages[language].need(commandName)),
  };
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
    const { machine } = steps[milestone.step] as Step;
    // Include the preceding steps that no goal detects, since they prepare this one.
    const lines = steps
      .slice((previous?.step ?? -1) + 1, milestone.step + 1)
      .filter((step) => step.machine === machine)
      .map((step) => (step.user === 'root' ? step.command : `su - ${step.user} -c ${quoteIfNeeded(step.command)}`));
    return {
      goal: milestone.id,
      ...(when && { when }),
      ...wordingOf(steps[milestone.step] as Step),
      command: { machine, type: lines.join('\n') },
    };
  });
}
