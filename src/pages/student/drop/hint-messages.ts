import type { Catalog } from '../../../text/translated';

const en = {
  page: 'Drop a lab, a backup or a cluster’s report to open it',
  other: 'To copy a file to a machine, drop it on that machine’s terminal.',
  terminal: (machine: string) => `Drop a file to copy it to ${machine}`,
  where: 'It goes into the shell’s current directory.',
};

const ko: typeof en = {
  page: '실습, 백업 파일, 클러스터 보고서를 놓으면 열립니다',
  other: '머신에 파일을 복사하려면 그 머신의 터미널에 놓으십시오.',
  terminal: (machine) => `파일을 놓으면 ${machine}에 복사됩니다`,
  where: '셸의 현재 디렉터리에 저장됩니다.',
};

export const dropMessages: Catalog<typeof en> = { en, ko };
