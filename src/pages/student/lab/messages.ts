import type { Score } from '../../../lab/grading/score';
import type { Catalog } from '../../messages/catalog';

const en = {
  points: ({ points, of }: Score) => `${points}/${of} pts`,
  answer: 'Answer',
  wrong: (text: string) => `“${text}” isn't right.`,
  left: 'Time left on the simulated clock',
  over: 'Time is up. The machines were graded as they were then.',
  finished: 'All required goals are met.',
  handouts: 'Files',
  imported: 'Handed out',
  openZip: 'Open a lab from a zip…',
  openFolder: 'Open a lab from a folder…',
  remove: 'Take this lab off the list',
  drop: "Drop a lab's zip or folder to open it",
  refused: "This lab can't be opened",
  unchanged: 'Your work is as it was. Whoever wrote the lab can fix these problems:',
  opening: 'Setting up the lab’s machines…',
  busy: 'This lab keeps the simulator busy',
  busyText: 'A large lab can take a while. After two minutes it is stopped. What has been saved stays.',
  wait: 'Keep waiting',
  stop: 'Stop the lab',
  stopped: 'The lab was stopped',
  stoppedText: "The simulator didn't answer any more. What had been saved is still there.",
};

const ko: typeof en = {
  points: ({ points, of }) => `${points}/${of}점`,
  answer: '답하기',
  wrong: (text) => `정답이 아닙니다: ${text}`,
  left: '남은 시간(시뮬레이션 시계)',
  over: '시간이 끝났습니다. 그 순간의 상태로 채점했습니다.',
  finished: '필수 목표를 모두 이루었습니다.',
  handouts: '파일',
  imported: '받은 실습',
  openZip: 'zip 파일에서 실습 열기…',
  openFolder: '폴더에서 실습 열기…',
  remove: '이 실습을 목록에서 빼기',
  drop: '실습의 zip 파일이나 폴더를 놓으면 열립니다',
  refused: '이 실습을 열 수 없습니다',
  unchanged: '하던 작업은 그대로입니다. 실습을 만든 사람에게 다음 내용을 전하면 고칠 수 있습니다.',
  opening: '실습의 머신을 준비하고 있습니다…',
  busy: '이 실습의 처리가 끝나지 않고 있습니다',
  busyText: '큰 실습은 시간이 걸릴 수 있습니다. 2분이 지나면 중단합니다. 저장된 작업은 남습니다.',
  wait: '계속 기다리기',
  stop: '실습 중단',
  stopped: '실습을 중단했습니다',
  stoppedText: '시뮬레이터가 응답하지 않았습니다. 저장된 작업은 그대로 있습니다.',
};

export const labMessages: Catalog<typeof en> = { en, ko };
