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
  students: 'Students',
  columns: ['Name', 'Status', 'Activity', 'Current goal', 'Time on it', 'Last error', 'Help'],
  minutes: (minutes: number) => `${minutes} min`,
  ago: (minutes: number) => (minutes === 0 ? 'just now' : `${minutes} min ago`),
  bottlenecks: 'Goals that hold most students up',
  onGoal: (count: number, held: number) => `${count} on this goal${held > 0 ? `, ${held} stuck` : ''}`,
  cluster: 'Open cluster',
  lower: 'Lower hand',
  invite: 'Invite students',
  invitation: 'Open this link and enter your name.',
  qr: 'QR code of the link',
  address: 'Network address',
  loopback: 'This link works only on this computer. For a classroom, start the server with --host 0.0.0.0.',
  noCourse: 'Add a course',
  code: 'Show the personal code',
  aboutCode: 'A student needs their personal code to continue at another computer. Show it to nobody else.',
  remove: 'Remove from the class',
  removeText:
    'The student’s code stops working, and their unfinished work is deleted from the server. Their results stay in the gradebook.',
  openLink: 'Open the instructor’s link that the server printed when it started.',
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
  students: '학생',
  columns: ['이름', '상태', '활동', '현재 목표', '걸린 시간', '마지막 오류', '지원'],
  minutes: (minutes) => `${minutes}분`,
  ago: (minutes) => (minutes === 0 ? '방금' : `${minutes}분 전`),
  bottlenecks: '학생이 가장 많이 막힌 목표',
  onGoal: (count, held) => `${count}명 진행 중${held > 0 ? `, ${held}명 막힘` : ''}`,
  cluster: '클러스터 열기',
  lower: '손 내리기',
  invite: '학생 초대',
  invitation: '이 링크를 열고 이름을 입력하십시오.',
  qr: '링크의 QR 코드',
  address: '네트워크 주소',
  loopback: '이 링크는 이 컴퓨터에서만 열립니다. 강의실에서는 --host 0.0.0.0 옵션으로 서버를 시작하십시오.',
  noCourse: '과정 추가',
  code: '개인 코드 보기',
  aboutCode: '학생이 다른 컴퓨터에서 이어서 하려면 개인 코드가 필요합니다. 본인에게만 보여 주십시오.',
  remove: '수업에서 내보내기',
  removeText: '학생의 코드를 더 이상 쓸 수 없게 되고, 진행 중인 작업이 서버에서 삭제됩니다. 결과는 성적표에 남습니다.',
  openLink: '서버가 시작할 때 출력한 강사용 링크를 여십시오.',
  catchesUp:
    '학생은 계속 작업할 수 있습니다. 이 화면은 최신 상태가 아닐 수 있으며, 문제가 해결되면 자동으로 갱신됩니다.',
};

export const monitorMessages: Catalog<typeof en> = { en, ko };
