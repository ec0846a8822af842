import type { Catalog } from '../../../text/translated';

const en = {
  downloading: (percent: number) => `Downloading for offline use: ${percent}%`,
  ready: 'Available offline',
  failed: 'Offline copy incomplete',
  insecure: 'Online only',
  details: {
    downloading: 'The files of the open lab are downloaded first. The download pauses while you type.',
    ready: 'This browser can open every lab without a network connection.',
    failed: 'Some files could not be downloaded or stored. Quorate tries again automatically.',
    insecure: 'Browsers keep an offline copy only of pages served over HTTPS or from localhost.',
  },
};

export const offlineMessages: Catalog<typeof en> = {
  en,
  ko: {
    downloading: (percent) => `오프라인용 파일 다운로드 중: ${percent}%`,
    ready: '오프라인 사용 가능',
    failed: '오프라인 준비 미완료',
    insecure: '온라인 전용',
    details: {
      downloading: '현재 실습에 필요한 파일부터 받습니다. 입력하는 동안에는 다운로드를 잠시 멈춥니다.',
      ready: '이 브라우저에서는 네트워크 연결 없이 모든 실습을 열 수 있습니다.',
      failed: '일부 파일을 받거나 저장하지 못했습니다. 자동으로 다시 시도합니다.',
      insecure: '브라우저는 HTTPS 또는 localhost로 접속한 페이지만 오프라인용으로 저장합니다.',
    },
  },
};
