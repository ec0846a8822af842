import type { Refusal, RefusalReason } from '../../../engine/class/refusal';
import type { Language } from '../../../engine/ports';

import type { Catalog } from '../../messages/catalog';

const en = {
  unreadable: 'It can’t be read: it is another kind of file, or was cut off or damaged',
  release: 'It was made by another release of Quorate',
  'other-lab': 'It is a result of another lab',
  'altered-lab': 'It was made with an altered lab, or another version of it',
  start: 'The run doesn’t begin at the lab’s own start, but in a world from a file or a lecture',
  patch: 'The log changes a machine without any input',
  log: 'The log can’t be played to its end',
  unwitnessed: 'The log notes a goal as reached that the replay doesn’t reach',
  verdicts: 'It claims verdicts that the replay doesn’t give',
  world: 'The replay ends in another world: the log was edited, or made by another release of Quorate',
  edited: 'Its name, date or log was edited after it was made',
  time: 'The replay didn’t end within the time limit',
  crash: 'The replay failed',
} satisfies Record<RefusalReason, string>;

const ko: typeof en = {
  unreadable: '읽을 수 없습니다. 종류가 다른 파일이거나, 잘렸거나 손상되었습니다',
  release: '다른 버전의 Quorate에서 만들었습니다',
  'other-lab': '다른 랩의 결과입니다',
  'altered-lab': '내용이 바뀐 랩이나 다른 판으로 만들었습니다',
  start: '랩의 시작 상태가 아닌 곳(가져온 파일, 강사의 클러스터)에서 시작했습니다',
  patch: '입력 없이 머신을 바꾸는 기록이 들어 있습니다',
  log: '입력 기록을 끝까지 재실행할 수 없습니다',
  unwitnessed: '달성했다고 기록된 목표가 재실행에서는 달성되지 않습니다',
  verdicts: '적혀 있는 판정이 재실행한 판정과 다릅니다',
  world: '재실행하면 다른 상태에서 끝납니다. 기록을 고쳤거나 다른 버전의 Quorate에서 만들었습니다',
  edited: '만든 뒤에 이름이나 날짜 등을 고쳤습니다',
  time: '제한 시간 안에 재실행이 끝나지 않았습니다',
  crash: '재실행하다가 오류가 났습니다',
};

const refusalMessages: Catalog<typeof en> = { en, ko };

export const refusalText = ({ reason, about }: Refusal, language: Language): string =>
  `${refusalMessages[language][reason]}${about && ` (${about})`}.`;
