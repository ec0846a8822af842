import type { GoalFile } from '../../lab/format/schema';
import { isReference } from '../../lab/grading/machine-references';
import { inBoth, type Translated } from '../../text/translated';
import { promptsFor } from '../script-text';
import type { Effect } from './effect';

/** A goal as `lab.yaml` has it, without its id. */
export type ProposedGoal = Omit<GoalFile, 'id' | 'text'> & { readonly text: Translated };

export interface ChosenGoal {
  readonly name: string;
  readonly goal: ProposedGoal;
  /** The index of the solution's step that completes it. */
  readonly step: number;
  /** The indexes of steps without which it was seen to fail. */
  readonly needs: readonly number[];
}

/** Where a student can see what a condition reads. */
const LOOKS: readonly (readonly [reads: RegExp, command: string, inCrm?: string])[] = [
  [/\.(votes|quorumOptions)\b/, 'corosync-quorumtool'],
  [/\b(runs|resource)\(|\.cluster\./, 'pcs status', 'crm status'],
  [/\b(preference|parameter)\(/, 'pcs config', 'crm configure show'],
];

function otherwiseOf(holds: string, usesCrm: boolean): Translated {
  const [, usual, inCrm = usual] = LOOKS.find(([reads]) => reads.test(holds)) ?? [];
  const look = usesCrm ? inCrm : usual;
  return look
    ? { ko: `${look} 명령의 출력이 아직 목표와 다릅니다.`, en: `The output of ${look} doesn't show this yet.` }
    : { ko: '아직 그렇지 않습니다.', en: 'This is not yet the case.' };
}

/** The goal that demands some effects of one name. */
export function goalOf(effects: readonly [Effect, ...Effect[]], usesCrm = false): ProposedGoal {
  const names = [...new Set(effects.map(({ subject }) => subject))];
  const subjects = { ko: names.join(', '), en: new Intl.ListFormat('en-GB').format(names) };
  const observations = effects.map(({ seen }) => seen);

  const runs = observations.filter((seen) => 'run' in seen);
  const probes = runs.flatMap(({ on, run, otherwise }) =>
    otherwise ? { probe: { machine: on, run }, otherwise } : [],
  );
  const commands = runs.filter(({ otherwise }) => !otherwise);
  const lines = [...new Set(commands.map(({ run }) => run))].flatMap((run) =>
    promptsFor(commands.flatMap((each) => (each.run === run ? each.on : []))).map((prompt) => `${prompt}# ${run}`),
  );
  const conditions = observations.flatMap((seen) => ('holds' in seen ? seen.holds : []));
  const holds = conditions.join(' && ');
  const otherwise = observations.find((seen) => 'holds' in seen)?.otherwise ?? otherwiseOf(holds, usesCrm);
  const checks = [
    ...(conditions.length > 0 ? [{ holds, otherwise }] : []),
    ...probes,
    ...observations.flatMap((seen) => ('check' in seen ? seen.check : [])),
  ];

  return {
    text: inBoth((language) => effects[0].text(subjects[language])[language]),
    ...(lines.length > 0 && { succeeds: lines.length === 1 ? lines[0] : lines }),
    ...(checks.length > 0 && { checks }),
    // A cluster needs a moment to act, which `succeeds` allows by itself.
    ...(lines.length === 0 && (probes.length > 0 || checks.some(dependsOnCluster)) && { settling: '!idle' }),
  };
}

const dependsOnCluster = (check: NonNullable<GoalFile['checks']>[number]) =>
  Boolean(check.running ?? check.fenceable ?? check.takesOver) ||
  isReference(check.probe?.machine ?? '') ||
  /\b(runs|resource)\(|\.cluster\./.test(check.holds ?? '');
