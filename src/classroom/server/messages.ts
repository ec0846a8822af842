import type { Catalog } from '../../text/translated';

const en = {
  students: 'Students:',
  instructor: 'Instructor (keep this link secret):',
  loopback: 'Only this computer can connect. For a classroom, add --host 0.0.0.0.',
  plain: 'The connection is not encrypted. Use it on a network that you trust, or add --cert and --key.',
  kept: (file: string) => `The class is kept in ${file}. Ctrl+C stops the server, and the same command resumes it.`,
  gradingRestarted: 'Grading stopped unexpectedly and has been started again. No grade is lost.',
  notWritten: (file: string, why: string) =>
    `Can't write to ${file} (${why}). Free some disk space, or close any program that has the file open. Students keep their work, and it is sent again.`,
};

const ko: typeof en = {
  students: '학생용:',
  instructor: '강사용(공개하지 마십시오):',
  loopback: '이 컴퓨터에서만 접속할 수 있습니다. 강의실에서는 --host 0.0.0.0 옵션을 추가하십시오.',
  plain: '연결이 암호화되지 않습니다. 신뢰하는 네트워크에서 쓰거나 --cert와 --key 옵션을 추가하십시오.',
  kept: (file) => `수업은 ${file} 파일에 보관됩니다. Ctrl+C로 중지하고, 같은 명령으로 다시 시작합니다.`,
  gradingRestarted: '채점이 예기치 않게 중단되어 다시 시작했습니다. 성적은 보존됩니다.',
  notWritten: (file, why) =>
    `${file} 파일에 쓸 수 없습니다(${why}). 디스크 공간을 확보하거나 이 파일을 열고 있는 프로그램을 닫으십시오. 학생의 작업은 보존되며 다시 전송됩니다.`,
};

export const serverMessages: Catalog<typeof en> = { en, ko };
