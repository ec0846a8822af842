import type { Catalog } from '../../../text/translated';

/** Both languages are in the first bundle, because a message catalog may be the download that failed. */
const en = {
  slow: 'The network or the server is slow. Quorate is waiting for a download.',
  offline:
    'The network is down, or the server doesn’t answer. Quorate is waiting for a download, and will resume automatically. Your work is not affected.',
  outdated: 'Quorate was updated on the server. Reload the page to continue. Your work is kept.',
  outdatedUnsaved:
    'Quorate was updated on the server. Reload the page to continue. Work that could not be saved will be lost.',
  reload: 'Reload the page',
};

const ko: typeof en = {
  slow: '네트워크나 서버가 느립니다. 다운로드가 끝나기를 기다리고 있습니다.',
  offline:
    '네트워크가 끊겼거나 서버가 응답하지 않습니다. 다운로드를 기다리고 있습니다. 연결되면 자동으로 이어지며, 작업 내용에는 영향이 없습니다.',
  outdated: '서버의 Quorate가 업데이트되었습니다. 계속하려면 페이지를 새로 고치십시오. 작업 내용은 유지됩니다.',
  outdatedUnsaved:
    '서버의 Quorate가 업데이트되었습니다. 계속하려면 페이지를 새로 고치십시오. 저장하지 못한 작업 내용은 사라집니다.',
  reload: '페이지 새로 고침',
};

export const downloadMessages: Catalog<typeof en> = { en, ko };
