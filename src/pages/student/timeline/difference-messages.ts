import type { ReplayDifference } from '../../../engine/protocol';
import type { Catalog } from '../../../text/translated';

const en = {
  notice: ({ release, goals }: ReplayDifference) => {
    const list = goals.join(', ');
    const outcome = list ? `These goals end differently: ${list}.` : 'The outcome may differ from the original.';
    return `Replayed from a link made with release ${release}. ${outcome}`;
  },
};

const ko: typeof en = {
  notice: ({ release, goals }) => {
    const list = goals.join(', ');
    const outcome = list ? `판정이 달라진 목표: ${list}.` : '결과가 원래 실행과 다를 수 있습니다.';
    return `${release} 버전에서 만든 링크를 재실행했습니다. ${outcome}`;
  },
};

/** For a link whose replay does not end in the recorded world. */
export const differenceMessages: Catalog<typeof en> = { en, ko };
