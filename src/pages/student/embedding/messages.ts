import type { Catalog } from '../../../text/translated';

const en = {
  embed: 'Embed…',
  title: 'Put this cluster into your page',
  intro: 'Readers start from the moment of the link. It contains everything that you typed, including passwords.',
  local:
    'This address works only on this computer. For other readers, replace it with that of a published Quorate site.',
  fileIntro:
    'This cluster needs a file, which holds everything on its machines, including passwords. Put it beside your page or, for the iframe, beside Quorate’s embed.html.',
  download: (name: string) => `Download ${name}`,
  element: 'For notes and slides',
  iframe: 'Where scripts are not allowed, as in an LMS',
  question: 'Open this cluster here?',
  replacesLab: (title: string) => `It replaces your machines in the lab “${title}”. Undo brings yours back.`,
  decline: 'Don’t open',
  open: 'Open the cluster',
};

const ko: typeof en = {
  embed: '페이지에 넣기…',
  title: '이 클러스터를 내 페이지에 넣기',
  intro: '읽는 사람은 링크를 만든 시점에서 시작합니다. 암호를 포함해 입력한 내용이 모두 들어 있습니다.',
  local: '이 주소는 이 컴퓨터에서만 열립니다. 다른 사람에게 보여 주려면 공개된 Quorate 사이트의 주소로 바꾸세요.',
  fileIntro:
    '이 클러스터는 파일로 넣어야 합니다. 파일에는 암호를 포함해 머신의 모든 내용이 들어 있습니다. 내 페이지와 같은 폴더에 두세요. iframe을 쓸 때는 Quorate의 embed.html과 같은 폴더에 둡니다.',
  download: (name) => `${name} 내려받기`,
  element: '강의 노트와 슬라이드용',
  iframe: 'LMS처럼 스크립트를 쓸 수 없는 곳',
  question: '이 클러스터를 여기에서 열까요?',
  replacesLab: (title) => `“${title}” 실습의 머신이 이 클러스터로 바뀝니다. 실행 취소로 되돌릴 수 있습니다.`,
  decline: '열지 않기',
  open: '클러스터 열기',
};

export const embeddingMessages: Catalog<typeof en> = { en, ko };
