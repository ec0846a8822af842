import type { Catalog } from '../../../text/translated';

const en = {
  save: 'Save all my work',
  open: 'Open a backup…',
  saving: 'Collecting your work…',
  saved: (results: number) =>
    `Saved, with ${results} ${results === 1 ? 'result' : 'results'}. Hand this file in, or drop it on this page on another computer.`,
  noName: 'The file has no name in it. To hand it in, enter your name under Hand in and save it again.',
  omitted: {
    'other-learner': 'left out, because it was done under another name.',
    'no-result': 'saved without a result, because it is an unfinished exam or a practice copy.',
    'too-large': 'its machines are too large to save. Remove their largest files.',
    unreadable: 'left out, because the lab can’t be read.',
  },
  opening: 'Adding the work in the file…',
  defects: {
    'other-file': 'This file was not made by “Save all my work”. Nothing was changed.',
    damaged: 'The file is damaged, or is not a zip. Nothing was changed. Copy or save it again.',
    classmate:
      'The name in this file is not the one you joined the class with. Nothing was changed. To open it, first sign out under “What is shared”.',
    newer: 'The file was made by a later release of Quorate. Nothing was changed. Open it on an updated site.',
  },
  otherName: (name: string) =>
    `This file belongs to ${name}, and this browser is used under another name. If you continue, the answers and drills of both are combined, and you work as ${name}.`,
  continueAs: (name: string) => `Continue as ${name}`,
  unsaved: 'This tab can’t save, so keep the file. The notice below the terminal says why.',
  merged: 'The progress and results in the file were added.',
  outcomes: {
    restored: 'restored.',
    known: 'already up to date. Steps that you had undone are neither compared nor restored.',
    conflict: 'the file has a different attempt. Yours here was kept, and so was the better result.',
    damaged: 'its machines can’t be restored from this file.',
  },
  addedBeside: 'added. The cluster that you had here is unchanged.',
  take: 'Switch to the file’s attempt',
  takeNote: 'Undo brings yours back.',
  fromRecord: {
    merged: 'The progress and results from your other computer were added.',
    outcomes: {
      conflict: 'your other computer has a different attempt. The one here was kept, and so was the better result.',
      damaged: 'its machines can’t be restored here.',
    },
    take: 'Switch to that attempt',
  },
  next: 'See what is up next',
};

const ko: typeof en = {
  save: '내 작업 모두 저장',
  open: '백업 파일 열기…',
  saving: '작업을 모으는 중…',
  saved: (results) =>
    `결과 ${results}개와 함께 저장했습니다. 이 파일을 제출하거나 다른 컴퓨터에서 이 페이지에 끌어다 놓으십시오.`,
  noName: '파일에 이름이 없습니다. 제출하려면 제출 화면에서 이름을 입력하고 다시 저장하십시오.',
  omitted: {
    'other-learner': '다른 이름으로 한 작업이어서 제외했습니다.',
    'no-result': '마치지 않은 시험이거나 연습용 사본이어서 결과 없이 저장했습니다.',
    'too-large': '머신이 너무 커서 저장하지 못했습니다. 큰 파일을 지우십시오.',
    unreadable: '실습을 읽을 수 없어 제외했습니다.',
  },
  opening: '파일의 작업을 합치는 중…',
  defects: {
    'other-file': '“내 작업 모두 저장”으로 만든 파일이 아닙니다. 바뀐 것은 없습니다.',
    damaged: '파일이 손상되었거나 zip이 아닙니다. 바뀐 것은 없습니다. 다시 복사하거나 저장하십시오.',
    classmate:
      '파일의 이름이 수업에 참여한 이름과 다릅니다. 바뀐 것은 없습니다. 파일을 열려면 먼저 “공유 내용”에서 로그아웃하십시오.',
    newer: '더 새로운 버전의 Quorate에서 만든 파일입니다. 바뀐 것은 없습니다. 업데이트된 사이트에서 여십시오.',
  },
  otherName: (name) =>
    `${name} 님의 파일인데 이 브라우저는 다른 이름으로 사용 중입니다. 계속하면 두 사람의 답안과 드릴 기록이 합쳐지고 ${name} 님으로 작업하게 됩니다.`,
  continueAs: (name) => `${name} 님으로 계속`,
  unsaved: '이 탭에서는 저장할 수 없으니 파일을 보관하십시오. 이유는 터미널 아래의 알림에 나옵니다.',
  merged: '파일의 진도와 결과를 합쳤습니다.',
  outcomes: {
    restored: '복원했습니다.',
    known: '이미 최신 상태입니다. 실행 취소한 단계는 비교하거나 복원하지 않습니다.',
    conflict: '파일에 다른 시도가 있습니다. 여기서 한 작업은 그대로 두고, 결과는 더 좋은 쪽을 보관했습니다.',
    damaged: '이 파일로는 머신을 복원할 수 없습니다.',
  },
  addedBeside: '추가했습니다. 여기 있던 클러스터는 그대로입니다.',
  take: '파일의 시도로 바꾸기',
  takeNote: '실습에서 실행 취소를 누르면 되돌릴 수 있습니다.',
  fromRecord: {
    merged: '다른 컴퓨터의 진도와 결과를 합쳤습니다.',
    outcomes: {
      conflict:
        '다른 컴퓨터에서 따로 진행한 시도가 있습니다. 여기서 한 작업은 그대로 두고, 결과는 더 좋은 쪽을 보관했습니다.',
      damaged: '이 컴퓨터에서는 머신을 복원할 수 없습니다.',
    },
    take: '그 시도로 바꾸기',
  },
  next: '다음 학습으로 이동',
};

export const portfolioMessages: Catalog<typeof en> = { en, ko };
