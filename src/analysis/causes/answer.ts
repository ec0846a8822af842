/** What a report says first about a finding, on the command line and in the page. */
import { joined, type Translated } from '../../text/translated';
import type { Proof, SideEffect } from '../stress/finding';
import type { SummaryFinding } from '../stress/summary';

const UNKNOWN = { ko: '원인을 찾지 못했습니다.', en: 'The cause is unknown.' };
const UNCONFIRMED = {
  ko: '검증된 조치가 없어, 아래 영향의 원인인지는 확인하지 못했습니다.',
  en: 'No cure could be proved, so this is only the suspected cause of the effects below.',
};
const SILENCED = {
  ko: '복사본에 적용하자 이 문제가 더 이상 검출되지 않았고, 동작하던 서비스도 그대로 동작했습니다. 시나리오로 확인한 것은 아닙니다.',
  en: 'In a copy with this cure, the weakness is no longer detected, and what was served still is. No scenario confirms it.',
};

const replayed = ({ title, isJoint }: Proof): Translated => ({
  ko: `복사본에 ${isJoint ? '같은 시나리오의 다른 조치와 함께 ' : ''}적용하고 "${title.ko}" 시나리오를 반복하자 증상이 사라졌습니다.`,
  en: `In a copy with this cure${isJoint ? ' and the others for the same scenario' : ''}, "${title.en}" no longer has this effect.`,
});

function stillPassing({ rechecked }: Proof): Translated[] {
  if (!rechecked) return [];
  const ko = `다른 시나리오 ${rechecked}개도 여전히 통과합니다.`;
  return [
    { ko, en: rechecked === 1 ? 'One other scenario still passes.' : `${rechecked} other scenarios still pass.` },
  ];
}

const withdrawn = ({ title, text }: SideEffect): Translated => ({
  ko: `복사본에서 시험한 조치는 이 문제를 없앴지만, 통과하던 "${title.ko}" 시나리오를 실패하게 하므로 제시하지 않습니다. ${text.ko}`,
  en: `A cure removed this in a copy, but is not offered, because "${title.en}" then no longer passes. ${text.en}`,
});

/** The cause, and what was done to confirm it. */
export function answerOf({ cause, alsoOn, finding, effects }: SummaryFinding): {
  headline: Translated;
  check?: Translated;
} {
  if (!cause) return { headline: joined(finding.text, UNKNOWN) };
  const { text, proof } = cause;
  const others = alsoOn.join(', ');
  const also = { ko: `(${others}에도 같은 문제가 있습니다.)`, en: `(The same problem was found on ${others}.)` };
  const headline = others ? joined(text, also) : text;
  if (cause.sideEffect) return { headline, check: withdrawn(cause.sideEffect) };
  if (proof) return { headline, check: joined(proof.isReplay ? replayed(proof) : SILENCED, ...stillPassing(proof)) };
  return { headline, check: effects.length > 0 ? UNCONFIRMED : undefined };
}
