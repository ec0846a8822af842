import type { PracticeReason } from '../../../engine/protocol';
import type { Catalog } from '../../../text/translated';

const en = {
  restored: 'Backup restored. You can continue this work and hand it in.',
  practice: 'You can practise with this file, but a result from it would not count and can’t be handed in.',
  reasons: {
    'no-run':
      'Like all backups made before Quorate 0.9, it has no record of your commands. Download a new backup in the browser where you did the work, or start the lab over.',
    edited: 'It was changed after it was downloaded. Open the original backup, or start the lab over.',
    copy: 'Its work began in a link, a lecture or another practice copy. To hand in, start the lab over.',
    'other-learner':
      'The lab is open here under another learner’s name. If the backup is yours, open your own link to the lab, then the backup again.',
    'unfinished-exam': 'A timed exam counts only if it is finished in the browser where it began.',
    'other-exam': 'Another attempt at this exam is open in this browser. Finish it, then open the backup again.',
    release:
      'Its commands have a different outcome in this release of Quorate. Ask your instructor, or start the lab over.',
  } satisfies Record<PracticeReason, string>,
  replaced: 'Undo brings back the work that you had in this lab.',
  endedChallenge:
    'This attempt no longer counts as a challenge, because the file or your work in this browser doesn’t.',
};

const ko: typeof en = {
  restored: '백업을 복원했습니다. 이어서 작업하고 제출할 수 있습니다.',
  practice: '이 파일로 연습할 수는 있지만, 결과를 제출해도 인정되지 않습니다.',
  reasons: {
    'no-run':
      'Quorate 0.9 이전에 받은 백업처럼 명령 기록이 없는 파일입니다. 작업하던 브라우저에서 백업 파일을 새로 받거나 실습을 처음부터 다시 하십시오.',
    edited: '내려받은 뒤에 수정된 파일입니다. 원본 백업을 열거나 실습을 처음부터 다시 하십시오.',
    copy: '링크나 강의, 다른 연습용 사본에서 시작한 작업입니다. 제출하려면 실습을 처음부터 다시 하십시오.',
    'other-learner':
      '이 실습이 다른 학습자의 이름으로 열려 있습니다. 본인의 백업이라면 본인의 실습 링크를 연 뒤 백업을 다시 여십시오.',
    'unfinished-exam': '제한 시간이 있는 시험은 시작한 브라우저에서 마쳐야 합니다.',
    'other-exam': '이 브라우저에서 같은 시험이 진행 중입니다. 그 시험을 마친 뒤 백업을 다시 여십시오.',
    release:
      '기록된 명령이 현재 버전의 Quorate에서는 다른 결과를 냅니다. 강사에게 문의하거나 실습을 처음부터 다시 하십시오.',
  },
  replaced: '이 실습에서 하던 작업은 실행 취소로 되찾을 수 있습니다.',
  endedChallenge: '파일 또는 이 브라우저의 작업이 도전으로 인정되지 않아, 이번 시도도 도전으로 기록되지 않습니다.',
};

export const backupMessages: Catalog<typeof en> = { en, ko };
