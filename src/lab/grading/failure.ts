import type { Command, Symptom } from '../../analysis/diagnosis/cause';
import type { ReviewFinding } from '../../analysis/review/rule';
import type { FaultKind } from '../../analysis/stress/scenarios';
import type { Translated } from '../../text/translated';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { ActionFile } from '../format/schema';
import { selectorName } from '../format/selector-name';
import type { DerivedKind } from './promises/derived-kind';

/** Why a check fails. The reason says what was observed; the symptom leads to its cause. */
export interface Failure {
  readonly reason: Translated;
  readonly symptom?: Symptom;
  /** A command that shows what was observed. */
  readonly look?: Command;
  /** Waiting won't help, so the goal isn't settling. */
  readonly isLasting?: boolean;
  /** Something else kept the check from being tried, so the author's `otherwise` would be untrue. */
  readonly isUntried?: boolean;
  /** Nothing was seen to break a promise, but it can't be called kept either. */
  readonly isUnjudged?: boolean;
  /** How many confirmed writes were lost. */
  readonly lostWrites?: number;
  /** The stress scenario in which it was seen, and what happened in that copy. */
  readonly scenario?: { readonly title: Translated; readonly moments: readonly World[] };
  /** The rule of the review that found it. */
  readonly rule?: Pick<ReviewFinding, 'reason' | 'cure'>;
}

export const NO_CLUSTER: Failure = { reason: { ko: '실행 중인 클러스터가 없습니다.', en: 'No cluster is running.' } };

export const PATTERN_LIMIT: Failure = {
  reason: {
    ko: '확인하지 못했습니다. 실습의 정규 표현식이 계산 한도를 넘었습니다.',
    en: "This could not be checked: the lab's regular expression exceeded the backtracking limit.",
  },
  isUntried: true,
};

export const noNode = (name: string): Failure => ({
  reason: { ko: `${name} 머신은 클러스터의 노드가 아닙니다.`, en: `${name} is not a node of the cluster.` },
});

export function noResource(selector: string): Failure {
  // This selector is a class, and no resource's name.
  if (selector === 'stonith')
    return { reason: { ko: '클러스터에 펜스 장치가 없습니다.', en: 'The cluster has no fence device.' } };

  const hasAlternatives = /^\S+\|/.test(selector);
  // Where several agents would do, the first one's class and provider mean nothing to the student.
  const first = hasAlternatives ? selectorName(selector).replace(/^\S+:/, '') : selectorName(selector);
  const others = hasAlternatives ? { ko: ' 또는 이를 대신할 리소스', en: ' or equivalent' } : { ko: '', en: '' };

  // The group or agent may well exist, and so may another resource with these parameters.
  const [, name, parameters] = /^(\S+) (.+)/.exec(first) ?? [];
  if (parameters)
    return {
      reason: {
        ko: `${name} 리소스${others.ko} 중에 ${parameters} 설정을 가진 것이 없습니다.`,
        en: `No ${name} resource${others.en} has ${parameters}.`,
      },
    };

  if (hasAlternatives)
    return {
      reason: {
        ko: `클러스터에 ${first} 리소스${others.ko}가 없습니다.`,
        en: `The cluster has no ${first} resource${others.en}.`,
      },
    };

  return { reason: { ko: `해당하는 리소스가 없습니다: ${first}`, en: `There is no such resource: ${first}` } };
}

/** A service that worked when the lab began. */
export interface EarlierService {
  readonly id: string;
  /** Null if it still works. */
  readonly complaint: Translated | null;
}

/** The outcome of a trial that compares a cluster with an earlier one, or with a promise. */
export interface Comparison {
  readonly isWorse: boolean;
  /** It only counts as worse because it could not be judged. */
  readonly isUnjudged?: boolean;
  readonly detail: Translated;
  /** The stress scenario that shows it. */
  readonly scenario?: Translated;
  /** The last fault of that scenario. */
  readonly scenarioKind?: FaultKind;
  /** The kind of derived trial that broke a promise. */
  readonly derivedKind?: DerivedKind;
  readonly lostWrites?: number;
  /** Of a disaster: the design has nothing that it could hit. */
  readonly isUnneeded?: true;
  /** Of a disaster: what came of it in a few words, and the customers' longest wait if it was survived. */
  readonly summary?: { readonly outcome: Translated; readonly outageMs?: Millis };
  readonly services?: readonly EarlierService[];
  /** The derived trials that were passed. */
  readonly tried?: readonly Translated[];
  /** The faults that `moments` show. */
  readonly actions?: readonly ActionFile[];
  readonly moments: readonly [World, ...World[]];
}
