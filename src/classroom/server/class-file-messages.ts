import type { Catalog } from '../../text/translated';

const en = {
  empty: (file: string) => `${file} is empty. Put back a copy of the class, or delete the file to start a new class`,
  damaged: (file: string) =>
    `${file} is damaged or incomplete. If it is a copy, stop the server and copy it again, with any file beside it that ends in -wal. Otherwise put back an older copy, and delete any ${file}-wal, ${file}-journal and ${file}-recovery before you start`,
  lacksLog: (file: string) =>
    `${file} lacks its log. Quorate 0.12 kept the class in a second file, ending in -wal, until the server was stopped. Copy that file to ${file}-wal`,
  foreignLog: (file: string) =>
    `${file}-wal is left from another class file. If you have replaced ${file} on purpose, delete ${file}-wal`,
  foreignJournal: (file: string) =>
    `${file}-journal is left from an interrupted write. If you have put back a copy of the class, delete ${file}-journal. Otherwise undo that write with: sqlite3 ${file} 'PRAGMA quick_check'`,
  twoVersions: (file: string) =>
    `${file}-recovery has the class as it was when a server crashed. If you have put back a copy of the class, delete ${file}-recovery. Otherwise rename it to ${file}`,
  keptLog: (file: string, why: string) =>
    `the latest changes couldn't be moved into ${file}, so keep ${file}-wal beside it: ${why}`,
  notAClass: (file: string) =>
    `${file} is not a class file, or is damaged. To start a class, name a new file, such as class.db`,
  newer: (file: string) => `${file} needs a newer release of Quorate, or is damaged`,
  inUse: (file: string) => `${file} is in use by another server or program. Stop it first`,
  cantOpen: (file: string, why: string) => `can't open ${file}: ${why}`,
};

const ko: typeof en = {
  empty: (file) =>
    `${file} 파일이 비어 있습니다. 수업 파일의 사본을 복원하거나, 새 수업을 시작하려면 이 파일을 삭제하십시오.`,
  damaged: (file) =>
    `${file} 파일이 손상되었거나 잘렸습니다. 사본이라면 서버를 중지한 뒤, 이름이 -wal로 끝나는 파일과 함께 다시 복사하십시오. 그래도 안 되거나 원본이라면 이전 사본을 복원하고, 시작하기 전에 ${file}-wal, ${file}-journal, ${file}-recovery 파일을 삭제하십시오.`,
  lacksLog: (file) =>
    `${file} 파일의 로그가 없습니다. Quorate 0.12는 서버를 중지할 때까지 이름이 -wal로 끝나는 파일에 수업을 보관했습니다. 그 파일을 ${file}-wal 파일로 복사하십시오.`,
  foreignLog: (file) =>
    `${file}-wal 파일은 다른 수업 파일이 남긴 것입니다. ${file} 파일을 일부러 바꾸었다면 ${file}-wal 파일을 삭제하십시오.`,
  foreignJournal: (file) =>
    `${file}-journal 파일은 중단된 쓰기가 남긴 것입니다. 수업 파일의 사본을 복원했다면 ${file}-journal 파일을 삭제하십시오. 그렇지 않다면 다음 명령으로 그 쓰기를 되돌리십시오: sqlite3 ${file} 'PRAGMA quick_check'`,
  twoVersions: (file) =>
    `${file}-recovery 파일에 서버가 비정상 종료될 당시의 수업이 있습니다. 수업 파일의 사본을 복원했다면 ${file}-recovery 파일을 삭제하십시오. 그렇지 않다면 그 파일로 ${file} 파일을 대체하십시오.`,
  keptLog: (file, why) =>
    `최근 변경 사항을 ${file} 파일로 옮기지 못했습니다. ${file}-wal 파일을 함께 보관하십시오: ${why}`,
  notAClass: (file) =>
    `${file} 파일은 수업 파일이 아니거나 손상되었습니다. 수업을 시작하려면 class.db 같은 새 파일 이름을 지정하십시오.`,
  newer: (file) => `${file} 파일은 더 새로운 Quorate가 필요하거나 손상되었습니다.`,
  inUse: (file) => `${file} 파일을 다른 서버나 프로그램이 사용하고 있습니다. 먼저 그것을 중지하십시오.`,
  cantOpen: (file, why) => `${file} 파일을 열 수 없습니다: ${why}`,
};

export const classFileMessages: Catalog<typeof en> = { en, ko };
