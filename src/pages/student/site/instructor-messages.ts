import type { Catalog } from '../../../text/translated';

const en = {
  title: 'For instructors',
  lead: 'Every student gets their own simulated machines from one link. There are no virtual machines to prepare, and no accounts.',
  lecture: 'In the lecture',
  presenter: {
    title: 'Presenter mode',
    text: 'Large type, visible keystrokes, and hints that wait until you reveal them. Step through a lab’s commands with a remote.',
  },
  follow: {
    title: 'Follow me',
    text: 'Share your demonstration as a link. Students replay it step by step, or continue from any point.',
  },
  assignments: 'Assignments',
  studio: {
    title: 'Studio',
    text: 'Make a lab by breaking and repairing a cluster. The studio proposes the test and proves it.',
  },
  class: {
    title: 'Class',
    text: 'Grade results, export a CSV file, print worksheets, and create SCORM or cmi5 packages for your LMS.',
  },
  exam: {
    title: 'Exams',
    text: 'Choose skills and a length. One link gives each student their own exam, of equal weight.',
  },
  notInFile: 'The studio and the class page are not part of this single-file edition. Open them on the Quorate site.',
  howTo: 'How to assign a lab without a server',
  steps: [
    'Copy the link of a lab from the course and add &class to it, or write your own in the studio. Practice → Drills makes a link with another drill for each student.',
    'Students solve it, choose Hand in, and send you the result as a file or a code.',
    'Drop the results on the class page. It replays each one and grades it on your computer.',
  ],
};

const ko: typeof en = {
  title: '강사용',
  lead: '링크 하나로 학생마다 시뮬레이션 머신을 제공합니다. 가상 머신을 준비할 필요가 없고 계정도 필요 없습니다.',
  lecture: '강의',
  presenter: {
    title: '발표 모드',
    text: '글자를 키우고 키 입력을 표시하며 힌트는 강사가 공개할 때까지 숨깁니다. 리모컨으로 실습 명령을 한 단계씩 진행할 수 있습니다.',
  },
  follow: {
    title: '따라 하기',
    text: '시연을 링크로 공유합니다. 학생은 한 단계씩 다시 보거나 원하는 지점부터 이어서 할 수 있습니다.',
  },
  assignments: '과제',
  studio: {
    title: '스튜디오',
    text: '클러스터를 고장 내고 복구해 실습을 만듭니다. 스튜디오가 테스트를 제안하고 검증합니다.',
  },
  class: {
    title: '수업',
    text: '결과를 채점해 CSV로 내보내고, 실습지를 인쇄하고, LMS용 SCORM·cmi5 패키지를 만듭니다.',
  },
  exam: {
    title: '시험',
    text: '역량과 시간을 고르면, 링크 하나로 학생마다 비중이 같은 서로 다른 시험을 받습니다.',
  },
  notInFile: '단일 파일 배포본에는 스튜디오와 수업 페이지가 없습니다. Quorate 사이트에서 여십시오.',
  howTo: '서버 없이 과제를 내는 방법',
  steps: [
    '과정에서 실습 링크를 복사해 끝에 &class를 붙이거나 스튜디오에서 새 실습을 만듭니다. 연습 → 드릴에서는 학생마다 다른 드릴이 열리는 링크를 만들 수 있습니다.',
    '학생은 실습을 마친 뒤 결과 제출에서 만든 파일이나 코드를 제출합니다.',
    '받은 결과를 수업 페이지에 끌어다 놓으면 강사의 컴퓨터에서 재실행하여 채점합니다.',
  ],
};

export const instructorMessages: Catalog<typeof en> = { en, ko };
