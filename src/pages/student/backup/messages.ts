import type { PracticeReason } from '../../../engine/protocol';
import type { Shortfall } from '../../../engine/recheck/finding';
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
  } satisfies Record<PracticeReason, string>,
  replaced: 'Undo brings back the work that you had in this lab.',
  endedChallenge:
    'This attempt no longer counts as a challenge, because the file or your work in this browser doesn’t.',
  recheck: {
    unverified:
      'You began this lab in an earlier release of Quorate. Your commands now have a different outcome, so this work can’t be verified. Your machines and best score are kept. You can still hand it in, and your instructor can accept the points that it claims. For verified points, start over.',
    'fails-test':
      'You tested this cluster in an earlier release of Quorate, and it earns less in today’s test. Your machines and best score are kept. Before you hand it in, press Test my cluster to see what fails.',
    'other-start':
      'This lab has changed since you began it. Your machines are kept, but its text and hints may not fit them, and your result may not be verified. To follow the text, start over. Your best score stays.',
  } satisfies Record<Shortfall, string>,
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
  },
  replaced: '이 실습에서 하던 작업은 실행 취소로 되찾을 수 있습니다.',
  endedChallenge: '파일 또는 이 브라우저의 작업이 도전으로 인정되지 않아, 이번 시도도 도전으로 기록되지 않습니다.',
  recheck: {
    unverified:
      '이전 버전의 Quorate에서 시작한 실습입니다. 입력했던 명령이 지금은 다른 결과를 내므로 이 작업은 검증할 수 없습니다. 머신과 최고 기록은 그대로 남아 있습니다. 이대로 제출해도 강사가 제출물에 기록된 점수를 인정할 수 있습니다. 검증된 점수가 필요하면 처음부터 다시 시작하십시오.',
    'fails-test':
      '이전 버전의 Quorate에서 테스트한 클러스터이며, 현재 버전의 테스트에서는 점수가 더 낮습니다. 머신과 최고 기록은 그대로 남아 있습니다. 제출하기 전에 ‘내 클러스터 테스트’를 눌러 무엇이 실패하는지 확인하십시오.',
    'other-start':
      '시작한 뒤에 실습이 바뀌었습니다. 머신은 그대로 남아 있지만 설명과 힌트가 맞지 않을 수 있고, 결과가 검증되지 않을 수 있습니다. 설명대로 진행하려면 처음부터 다시 시작하십시오. 최고 기록은 유지됩니다.',
  },
};

export const backupMessages: Catalog<typeof en> = { en, ko };
