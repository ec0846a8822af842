import type { Catalog } from '../../../text/translated';

const en = {
  runbook: 'Your runbook',
  runbookAbout: 'Your commands, step by step, with the lab’s cautions',
  working: 'Playing your commands again on fresh machines, and leaving out the dead ends…',
  passes:
    'On fresh machines these commands of yours passed the lab again. A mistake that you never undid is still there, so read each line before you use it on real machines.',
  survives: (count: number) =>
    `On fresh machines these commands of yours survived ${count === 1 ? 'the first fault' : `${count} faults`}, but not the next. Read each line before you use it on real machines.`,
  incomplete:
    'On fresh machines these commands alone did not pass the lab. Work that was not typed, such as forms in the browser, is missing.',
  empty: 'No runbook could be made. Work that was opened from a file may come without its commands.',
  download: 'Download',
};

const ko: typeof en = {
  runbook: '내 작업 절차서',
  runbookAbout: '직접 실행한 명령을 주의 사항과 함께 단계별로 정리합니다',
  working: '새 머신에서 명령을 다시 실행하며 시행착오를 걸러 내고 있습니다…',
  passes:
    '새 머신에서 이 명령을 다시 실행해도 실습을 통과합니다. 되돌리지 않은 실수는 그대로 남아 있으므로, 실제 머신에 쓰기 전에 한 줄씩 확인하십시오.',
  survives: (count) =>
    `새 머신에서 이 명령을 다시 실행해 보니 장애 ${count}가지를 견디고, 그다음 장애는 견디지 못했습니다. 실제 머신에 쓰기 전에 한 줄씩 확인하십시오.`,
  incomplete:
    '새 머신에서 이 명령만 실행해서는 실습을 통과하지 못했습니다. 브라우저의 양식처럼 명령으로 하지 않은 작업은 빠져 있습니다.',
  empty: '절차서를 만들지 못했습니다. 파일에서 연 작업에는 명령 기록이 없을 수 있습니다.',
  download: '파일로 받기',
};

export const keepsakeMessages: Catalog<typeof en> = { en, ko };
