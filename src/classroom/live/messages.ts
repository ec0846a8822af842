import type { Catalog } from '../../text/translated';
import { EXAM_LIMITS } from '../sittings/protocol';
import { type ClassProblem, LIMITS } from './protocol';

const mb = (bytes: number) => `${bytes / 1e6} MB`;

export const problemMessages: Catalog<Record<ClassProblem, string>> = {
  en: {
    invalid: `The class server can’t read this. A name needs a letter or digit, and has at most ${LIMITS.nameLength} characters.`,
    credential: 'The class server doesn’t accept this link or code.',
    origin: 'The class server answers only its own pages. A proxy must pass on the Host header, with its port.',
    'other-student': 'This result has another name than the one that joined the class.',
    'class-full': `The class is full: it has ${LIMITS.students} students.`,
    quota: `A student can hand in at most ${LIMITS.resultsPerStudent} results, or ${mb(LIMITS.resultBytesPerStudent)}, and store ${mb(LIMITS.partBytesPerStudent)} of work. Hand in a file instead.`,
    'not-open': 'This exam has not opened yet.',
    closed: 'This exam has closed.',
    'no-sittings': 'You have no sitting left. Your instructor can allow another.',
    'not-released': 'The full result opens once your instructor has released it and your sitting has ended.',
    'sitting-full': `A sitting holds ${mb(EXAM_LIMITS.inputBytes)} of input, and can be opened ${EXAM_LIMITS.branches} times. Tell your instructor.`,
    ended: 'This sitting has ended.',
    outdated: 'The exam has changed in the meantime. Check it and try again.',
    missing: 'The class server has no such item.',
    'needs-id': 'Several students have this name. Enter your student ID too.',
    unlisted: 'You are not on the roster. Check your name and ID for mistakes.',
    waiting: 'This name has joined before. Once your instructor approves, you continue with your work.',
    declined: 'Your instructor has declined this request.',
    'proxy-limit': 'A proxy in front of the class server refused an upload for its size. Tell your instructor.',
    'too-large': `Too large for the class server: a result may have ${mb(LIMITS.runBytes)}, and a work file or course ${mb(LIMITS.fileBytes)}. Use a file instead.`,
    rate: `Too many requests: the limit is ${LIMITS.requestsPerMinute}, or ${mb(LIMITS.bytesPerMinute)}, a minute.`,
    storage: 'The class server can’t save: its disk is full or not writable.',
    unreachable: 'The class server is not reachable.',
  },
  ko: {
    invalid: `수업 서버가 읽을 수 없는 내용입니다. 이름은 글자나 숫자를 포함하여 ${LIMITS.nameLength}자 이하여야 합니다.`,
    credential: '수업 서버에서 사용할 수 없는 링크 또는 코드입니다.',
    origin:
      '수업 서버는 자신이 제공한 페이지에만 응답합니다. 프록시는 Host 헤더를 포트 번호까지 그대로 전달해야 합니다.',
    'other-student': '결과의 이름이 수업에 참여한 이름과 다릅니다.',
    'class-full': `수업 정원 ${LIMITS.students}명이 모두 찼습니다.`,
    quota: `결과는 학생마다 ${LIMITS.resultsPerStudent}개, ${mb(LIMITS.resultBytesPerStudent)}까지, 작업은 ${mb(LIMITS.partBytesPerStudent)}까지 보관할 수 있습니다. 파일로 제출하십시오.`,
    'not-open': '아직 시험 시작 전입니다.',
    closed: '시험이 마감되었습니다.',
    'no-sittings': '남은 응시 기회가 없습니다. 강사가 재응시를 허용할 수 있습니다.',
    'not-released': '상세 결과는 응시가 끝나고 강사가 공개한 뒤에 볼 수 있습니다.',
    'sitting-full': `한 번의 응시에서 입력은 ${mb(EXAM_LIMITS.inputBytes)}까지 보관하고, 시험은 ${EXAM_LIMITS.branches}번까지 열 수 있습니다. 강사에게 알리십시오.`,
    ended: '이미 끝난 응시입니다.',
    outdated: '그사이 시험 상태가 바뀌었습니다. 확인한 뒤 다시 시도하십시오.',
    missing: '수업 서버에 없는 항목입니다.',
    'needs-id': '이름이 같은 학생이 있습니다. 학번도 입력하십시오.',
    unlisted: '명단에서 찾을 수 없습니다. 이름과 학번이 맞는지 확인하십시오.',
    waiting: '이전에 참여한 이름입니다. 강사가 승인하면 하던 작업을 이어서 할 수 있습니다.',
    declined: '강사가 요청을 거절했습니다.',
    'proxy-limit': '수업 서버 앞단의 프록시가 크기 제한 때문에 업로드를 거부했습니다. 강사에게 알리십시오.',
    'too-large': `수업 서버의 크기 제한을 넘었습니다. 결과는 ${mb(LIMITS.runBytes)}, 작업 파일과 과정은 ${mb(LIMITS.fileBytes)}까지입니다. 파일로 전달하십시오.`,
    rate: `요청이 너무 많습니다. 1분에 ${LIMITS.requestsPerMinute}회, ${mb(LIMITS.bytesPerMinute)}까지 보낼 수 있습니다.`,
    storage: '수업 서버의 디스크가 가득 찼거나 쓸 수 없어 저장하지 못했습니다.',
    unreachable: '수업 서버에 연결할 수 없습니다.',
  },
};
