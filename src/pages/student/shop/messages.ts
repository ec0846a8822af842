import type { Catalog } from '../../../text/translated';

const en = {
  disasters: 'Tests',
  untested: (of: number) => `${of} faults lie ahead.`,
  survives: (survived: number, of: number) => `It survives ${survived} of ${of} faults.`,
  survivesAll: (of: number) => `Done: it survives all ${of} faults.`,
  outdated: (survived: number, of: number) => `Changed since it survived ${survived} of ${of}.`,
  testing: 'Testing…',
  toSurvive: (disaster: string) => `To survive “${disaster}”`,
  testAgain: 'You have changed the shop since the test. Test again to see whether that was enough.',
  read: (chapter: string) => `Read “${chapter}”`,
  next: (step: string) => `Up next: ${step}`,
  drill: 'Repair a broken cluster',
  views: { tiles: 'Tests', text: 'Instructions' },
  open: 'Open your shop',
};

const ko: typeof en = {
  disasters: '테스트',
  untested: (of) => `장애 ${of}가지가 기다리고 있습니다.`,
  survives: (survived, of) => `장애 ${of}가지 중 ${survived}가지를 견딥니다.`,
  survivesAll: (of) => `완료: 장애 ${of}가지를 모두 견딥니다.`,
  outdated: (survived, of) => `마지막 테스트(${survived}/${of}) 이후 구성이 바뀌었습니다.`,
  testing: '테스트하는 중…',
  toSurvive: (disaster) => `“${disaster}” 대비하기`,
  testAgain: '테스트한 뒤에 쇼핑몰을 바꿨습니다. 이것으로 충분한지는 다시 테스트해야 알 수 있습니다.',
  read: (chapter) => `“${chapter}” 읽기`,
  next: (step) => `다음 학습: ${step}`,
  drill: '고장 난 클러스터 수리하기',
  views: { tiles: '테스트', text: '안내' },
  open: '내 쇼핑몰 열기',
};

export const shopMessages: Catalog<typeof en> = { en, ko };
