import type { Catalog } from '../../../text/translated';

/** The words of labs that are graded when the student finishes. They load only with such a lab. */

const en = {
  finish: 'Finish and grade',
  sure: 'A copy of your machines will be restarted and graded. Later work does not count.',
  sureAsItIs: 'Your machines will be graded as they are now.',
  final: 'You can’t undo this.',
  practice:
    'This is a practice copy from a file, a link or another computer. It can’t be handed in: finish the exam where it began, or start it over.',
  confirm: 'Grade now',
  goOn: 'Keep working',
  grading: 'Restarting and grading…',
};

const ko: typeof en = {
  finish: '끝내고 채점하기',
  sure: '머신의 복사본을 재시작하여 채점합니다. 이후의 작업은 점수에 반영되지 않습니다.',
  sureAsItIs: '머신을 지금 상태 그대로 채점합니다.',
  final: '실행 취소로 되돌릴 수 없습니다.',
  practice:
    '파일이나 링크, 다른 컴퓨터에서 가져온 연습용 복사본이므로 제출할 수 없습니다. 시험을 시작한 곳에서 마치거나 처음부터 다시 하십시오.',
  confirm: '지금 채점',
  goOn: '계속 작업',
  grading: '재시작하고 채점하는 중…',
};

export const scoreMessages: Catalog<typeof en> = { en, ko };
