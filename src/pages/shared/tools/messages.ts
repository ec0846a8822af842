import type { Catalog } from '../../../text/translated';

const en = {
  label: 'pcs and Pacemaker versions',
  about:
    'The versions of pcs and Pacemaker that new machines get. The chapters use the older ones. Work that you have begun keeps its own.',
  kept: {
    work: (versions: string) => `Your work here keeps ${versions}. To switch, choose Menu › Start over.`,
    lab: (versions: string) => `This lab always uses ${versions}.`,
  },
};

const ko: typeof en = {
  label: 'pcs와 Pacemaker 버전',
  about:
    '새 머신에 설치할 pcs와 Pacemaker의 버전입니다. 각 장은 이전 버전을 기준으로 설명합니다. 이미 시작한 작업의 버전은 바뀌지 않습니다.',
  kept: {
    work: (versions) => `이 작업은 ${versions} 버전을 유지합니다. 바꾸려면 메뉴 › 처음부터 다시 시작을 선택합니다.`,
    lab: (versions) => `이 실습은 항상 ${versions} 버전을 사용합니다.`,
  },
};

export const toolMessages: Catalog<typeof en> = { en, ko };
