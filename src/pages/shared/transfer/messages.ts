import {
  DOWNLOAD_BYTES_MAX,
  type TransferProblem,
  UPLOAD_BYTES_MAX,
  UPLOADS_BYTES_MAX,
} from '../../../engine/terminals/transfer-types';
import { errorText } from '../../../machine/errno';
import type { Catalog } from '../../../text/translated';

const [UPLOAD, UPLOADS, DOWNLOAD] = [UPLOAD_BYTES_MAX, UPLOADS_BYTES_MAX, DOWNLOAD_BYTES_MAX].map(
  (bytes) => bytes / 2 ** 20,
);

const en = {
  upload: 'Upload a file…',
  download: 'Download a file…',
  menuKey: 'Terminal menu: upload or download a file',
  uploaded: (places: string) => `Uploaded ${places}`,
  notUploaded: 'Not uploaded',
  openInstead: 'Open as an incident',
  replaceTitle: 'Replace the file?',
  replaceText: (place: string) => `${place} exists already.`,
  replace: 'Replace',
  keep: 'Keep it',
  downloadTitle: (machine: string) => `Download from ${machine}`,
  path: 'Path',
  save: 'Download',
  parent: 'Parent directory',
  empty: 'This directory is empty.',
  more: (count: number) => `${count} more are not listed. Type the name.`,
  problem: {
    ...errorText,
    'no-shell': 'No shell is running in this terminal.',
    locked: 'This lab locks that machine.',
    'bad-name': 'The name is empty, too long, or has a slash or a control character.',
    'not-regular': 'This is a directory, device, program or disk image. Pack a directory with tar first.',
    'too-large': `The file is too large. The limit is ${UPLOAD} MB for an upload and ${DOWNLOAD} MB for a download.`,
    quota: `Uploads are limited to ${UPLOADS} MB in all, because links and results contain them.`,
  } as Record<TransferProblem, string>,
};

const ko: typeof en = {
  upload: '파일 업로드…',
  download: '파일 다운로드…',
  menuKey: '터미널 메뉴: 파일 업로드와 다운로드',
  uploaded: (places) => `업로드했습니다: ${places}`,
  notUploaded: '업로드하지 못했습니다',
  openInstead: '장애 분석으로 열기',
  replaceTitle: '파일을 덮어쓰시겠습니까?',
  replaceText: (place) => `${place} 파일이 이미 있습니다.`,
  replace: '덮어쓰기',
  keep: '그대로 두기',
  downloadTitle: (machine) => `${machine}에서 다운로드`,
  path: '경로',
  save: '다운로드',
  parent: '상위 디렉터리',
  empty: '빈 디렉터리입니다.',
  more: (count) => `${count}개는 목록에 없습니다. 이름을 입력하십시오.`,
  problem: {
    ...errorText,
    ENOENT: `그런 파일이나 디렉터리가 없습니다(${errorText.ENOENT}).`,
    EACCES: `권한이 없습니다(${errorText.EACCES}).`,
    ENOSPC: `디스크 공간이 부족합니다(${errorText.ENOSPC}).`,
    EROFS: `읽기 전용 파일 시스템입니다(${errorText.EROFS}).`,
    'no-shell': '이 터미널에는 실행 중인 셸이 없습니다.',
    locked: '이 실습에서는 그 머신이 잠겨 있습니다.',
    'bad-name': '이름이 비었거나, 너무 길거나, 슬래시나 제어 문자가 들어 있습니다.',
    'not-regular': '디렉터리, 장치, 프로그램, 디스크 이미지는 옮길 수 없습니다. 디렉터리는 먼저 tar로 묶으십시오.',
    'too-large': `파일이 너무 큽니다. 업로드는 ${UPLOAD} MB, 다운로드는 ${DOWNLOAD} MB까지 됩니다.`,
    quota: `업로드한 파일은 링크와 결과에 담기므로 모두 합쳐 ${UPLOADS} MB까지만 됩니다.`,
  },
};

export const transferMessages: Catalog<typeof en> = { en, ko };
