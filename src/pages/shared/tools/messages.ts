import type { Catalog } from '../../../text/translated';

const en = {
  label: 'Versions',
  names: { course: 'Course', current: 'Current' },
  about:
    'The versions of pcs and Pacemaker that labs, drills and practice clusters begin with. Work that you have begun keeps its own.',
  kept: {
    work: (versions: string) => `Your work here keeps ${versions}. To switch, choose Menu › Start over.`,
    lab: (versions: string) => `This lab always uses ${versions}.`,
  },
};

const ko: typeof en = {
  label: '버전',
  names: { course: '교재', current: '최신' },
  about:
    '실습, 문제 해결, 연습용 클러스터를 새로 시작할 때 사용할 pcs와 Pacemaker의 버전입니다. 이미 시작한 작업의 버전은 바뀌지 않습니다.',
  kept: {
    work: (versions) => `이 작업은 ${versions} 버전을 유지합니다. 바꾸려면 메뉴 › 처음부터 다시 시작을 선택합니다.`,
    lab: (versions) => `이 실습은 항상 ${versions} 버전을 사용합니다.`,
  },
};

export const toolMessages: Catalog<typeof en> = { en, ko };
