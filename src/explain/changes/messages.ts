import type { Catalog } from '../../text/translated';
import type { ChangeReport } from './report';

const en = {
  changes: 'Other changes',
  none: 'No other lasting change was found.',
  compared:
    'These lasting changes are in neither the text nor the model solution. Another correct solution may need them. A change costs points only if it makes a goal or the test fail.',
  notCompared:
    'This lab has no model solution to compare with, so the list may include what was asked for. A change costs points only if it makes a goal or the test fail.',
  noCommand: 'No command was found for this:',
  cautions: 'Cautions for real machines',
  solutionCautions: 'Cautions for the model solution',
  working: 'Comparing the machines with the start…',
  failed: 'The machines could not be compared with the start.',
  show: 'Show other changes',
};

const ko: typeof en = {
  changes: '그 밖의 변경',
  none: '그 밖에 남아 있는 변경은 찾지 못했습니다.',
  compared:
    '본문과 모범 답안에는 없는 변경이 남아 있습니다. 다른 방법으로 풀었다면 필요한 변경일 수도 있습니다. 목표나 테스트를 실패하게 한 변경만 감점됩니다.',
  notCompared:
    '비교할 모범 답안이 없어서 요청받은 변경도 목록에 있을 수 있습니다. 목표나 테스트를 실패하게 한 변경만 감점됩니다.',
  noCommand: '명령을 찾지 못한 변경:',
  cautions: '실제 머신에서 주의할 점',
  solutionCautions: '모범 답안에서 주의할 점',
  working: '머신을 시작 상태와 비교하는 중…',
  failed: '머신을 시작 상태와 비교하지 못했습니다.',
  show: '그 밖의 변경 보기',
};

export const changeMessages: Catalog<typeof en> = { en, ko };

/** The message that introduces a report's changes. */
export function leadOf({ changes, hasSolution }: ChangeReport): keyof typeof en {
  if (changes.length === 0) return 'none';
  return hasSolution ? 'compared' : 'notCompared';
}
