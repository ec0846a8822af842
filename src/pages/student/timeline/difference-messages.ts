import type { ReplayDifference } from '../../../engine/protocol';
import type { Language } from '../../../text/translated';

/** The notice for a link whose replay does not end in the recorded world. */
export function differenceText({ release, goals }: ReplayDifference, language: Language): string {
  const list = goals.join(', ');
  if (language === 'ko') {
    const outcome = list ? `판정이 달라진 목표: ${list}.` : '결과가 원래 실행과 다를 수 있습니다.';
    return `${release} 버전에서 만든 링크를 재실행했습니다. ${outcome}`;
  }
  const outcome = list ? `These goals end differently: ${list}.` : 'The outcome may differ from the original.';
  return `Replayed from a link made with release ${release}. ${outcome}`;
}
