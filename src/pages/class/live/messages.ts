import { STUCK_MINUTES } from '../../../classroom/live/attention';
import type { Catalog } from '../../../text/translated';

const en = {
  states: {
    hand: 'Hand raised',
    stuck: `Stuck ${STUCK_MINUTES}+ min`,
    working: 'Working',
    done: 'Finished',
    paused: 'Paused',
    offline: 'Offline',
  },
  requests: {
    title: 'Returning students',
    about: 'Approving opens that student’s work. If in doubt, ask for the number on their screen.',
    number: (number: number) => `Request ${number}`,
    online: 'A student of this name was just online.',
    approve: 'Approve',
    approveAs: (name: string) => `Approve as ${name}`,
    add: 'Add as a new student',
    decline: 'Decline',
  },
  announce: {
    open: 'Bring everyone to…',
    title: 'Bring everyone to an activity',
    activity: 'Activity',
    about:
      'Each student gets a button in their class bar, and nothing changes until they press it. A fresh start can be undone, and their best result still counts.',
    send: 'Invite everyone',
    fresh: 'Invite to a fresh start',
    invited: (title: string) => `Invited to: ${title}`,
    withdraw: 'Withdraw',
  },
  maybeUnsent: 'May have unsent work',
  unsent: 'Has unsent work',
  students: 'Students',
  notJoined: (count: number) => `Not joined: ${count}`,
  columns: ['Name', 'Status', 'Activity', 'Grade', 'Current goal', 'Time on it', 'Last error', 'Help'],
  step: {
    slides: (number: number) => `Step ${number}, slides`,
    exercise: (number: number) => `Step ${number}, exercise`,
  },
  now: 'Met now:',
  minutes: (minutes: number) => `${minutes} min`,
  ago: (minutes: number) => (minutes === 0 ? 'just now' : `${minutes} min ago`),
  bottlenecks: 'Goals that hold most students up',
  onGoal: (count: number, held: number) => `${count} on this goal${held > 0 ? `, ${held} may need help` : ''}`,
  cluster: 'Open cluster',
  lower: 'Lower hand',
  invite: 'Invite students',
  invitation: 'Open this link and enter your name.',
  qr: 'QR code of the link',
  address: 'Network address',
  loopback: 'This link works only on this computer. For a classroom, start the server with --host 0.0.0.0.',
  noCourse: 'Add a course',
  code: 'Show the personal code',
  aboutCode:
    'With their personal code, a student continues at another computer without your approval. Show it to nobody else.',
  remove: 'Remove from the class',
  removeText:
    'The student’s code stops working, and their unfinished work is deleted from the server. Their results stay in the gradebook.',
  openLink:
    'Open the current instructor’s link, which the server prints when it starts. If you have used New links since then, open the link shown there, or restart the server.',
  catchesUp: 'Students can keep working. This page may be out of date, and catches up by itself.',
};

const ko: typeof en = {
  states: {
    hand: '도움 요청',
    stuck: `${STUCK_MINUTES}분 이상 막힘`,
    working: '진행 중',
    done: '완료',
    paused: '공유 중지',
    offline: '오프라인',
  },
  requests: {
    title: '다시 참여하는 학생',
    about: '승인하면 해당 학생의 작업이 열립니다. 본인인지 확실하지 않으면 학생 화면의 요청 번호를 확인하십시오.',
    number: (number) => `요청 번호 ${number}`,
    online: '같은 이름의 학생이 방금까지 접속해 있었습니다.',
    approve: '승인',
    approveAs: (name) => `${name} 학생으로 승인`,
    add: '새 학생으로 추가',
    decline: '거절',
  },
  announce: {
    open: '모두 함께 이동…',
    title: '모든 학생을 한 활동으로 안내',
    activity: '활동',
    about:
      '학생 화면의 수업 표시줄에 버튼이 나타나며, 학생이 누르기 전에는 아무것도 바뀌지 않습니다. 처음부터 다시 시작해도 실행 취소할 수 있고, 가장 좋은 결과는 그대로 집계됩니다.',
    send: '모두에게 안내',
    fresh: '처음부터 다시 하도록 안내',
    invited: (title) => `안내 중: ${title}`,
    withdraw: '안내 취소',
  },
  maybeUnsent: '미전송 작업이 있을 수 있음',
  unsent: '미전송 작업 있음',
  students: '학생',
  notJoined: (count) => `미참여 ${count}명`,
  columns: ['이름', '상태', '활동', '성적', '현재 목표', '걸린 시간', '마지막 오류', '지원'],
  step: {
    slides: (number) => `${number}단계 슬라이드`,
    exercise: (number) => `${number}단계 연습문제`,
  },
  now: '현재 달성:',
  minutes: (minutes) => `${minutes}분`,
  ago: (minutes) => (minutes === 0 ? '방금' : `${minutes}분 전`),
  bottlenecks: '학생이 가장 많이 막힌 목표',
  onGoal: (count, held) => `${count}명 진행 중${held > 0 ? `, ${held}명 확인 필요` : ''}`,
  cluster: '클러스터 열기',
  lower: '손 내리기',
  invite: '학생 초대',
  invitation: '이 링크를 열고 이름을 입력하십시오.',
  qr: '링크의 QR 코드',
  address: '네트워크 주소',
  loopback: '이 링크는 이 컴퓨터에서만 열립니다. 강의실에서는 --host 0.0.0.0 옵션으로 서버를 시작하십시오.',
  noCourse: '과정 추가',
  code: '개인 코드 보기',
  aboutCode: '개인 코드가 있으면 강사의 승인 없이 다른 컴퓨터에서 이어서 할 수 있습니다. 본인에게만 보여 주십시오.',
  remove: '수업에서 내보내기',
  removeText: '학생의 코드를 더 이상 쓸 수 없게 되고, 진행 중인 작업이 서버에서 삭제됩니다. 결과는 성적표에 남습니다.',
  openLink:
    '서버가 시작할 때 출력하는 강사용 링크를 여십시오. 그 뒤에 ‘새 링크’로 바꾸었다면 그때 표시된 링크를 열거나 서버를 다시 시작하십시오.',
  catchesUp:
    '학생은 계속 작업할 수 있습니다. 이 화면은 최신 상태가 아닐 수 있으며, 문제가 해결되면 자동으로 갱신됩니다.',
};

export const monitorMessages: Catalog<typeof en> = { en, ko };
