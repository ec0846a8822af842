import type { Catalog } from '../../../text/translated';

const en = {
  terminal: 'Terminal',
  close: 'Put the terminal away',
  showTopology: 'Show the topology',
  hideTopology: 'Hide the topology',
  preparing: 'Setting up this chapter’s cluster…',
  wayOut: 'Ctrl+F6 leaves the terminal.',
  clusterOf: {
    chapter: (title: string) => `${title} (chapter)`,
    question: (title: string) => `${title} (question)`,
    figure: (title: string) => `${title} (figure)`,
  },
  labSaved: 'Your lab is saved. Open it again to continue.',
};

const ko: typeof en = {
  terminal: '터미널',
  close: '터미널 닫기',
  showTopology: '구성도 보기',
  hideTopology: '구성도 숨기기',
  preparing: '이 장의 클러스터를 준비하는 중…',
  wayOut: 'Ctrl+F6을 누르면 터미널에서 나갑니다.',
  clusterOf: {
    chapter: (title) => `${title} (본문)`,
    question: (title) => `${title} (문제)`,
    figure: (title) => `${title} (그림)`,
  },
  labSaved: '진행 중이던 실습은 저장했습니다. 다시 열면 이어서 할 수 있습니다.',
};

export const articleMessages: Catalog<typeof en> = { en, ko };
