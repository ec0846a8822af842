import type { Catalog } from '../../../text/translated';

const en = {
  terminal: 'Terminal',
  close: 'Put the terminal away',
  showTopology: 'Show the topology',
  hideTopology: 'Hide the topology',
  preparing: 'Setting up this chapter’s cluster…',
  wayOut: 'Ctrl+F6 leaves the terminal.',
  hasWork:
    'Your sandbox has work in it, and this needs another cluster in its place. If you replace it, a button above the terminal leads back. If you go on in it, the chapter’s commands may not fit.',
  hasChanges: 'You have changed this cluster, and this needs another in its place. If you replace it, Undo leads back.',
  replace: 'Replace my sandbox',
  goOn: 'Go on in my sandbox',
  hasAside: 'You have changed this cluster. The one that you were typing in before is still kept.',
  backToChapter: 'Back to the chapter’s cluster',
  stay: 'Stay in this one',
  bringBack: 'Back to my sandbox',
  ownIsBack: 'Your sandbox is back as you left it.',
  ownIsGone: 'That sandbox is no longer among the undo steps.',
  confirmReplace: 'Your sandbox has work in it. Replace it? Cancel leaves it as it is, for you to go on in.',
  putAside: 'The cluster that you were typing in comes back at this chapter’s next command.',
  broughtBack: 'This chapter’s cluster is back as you left it.',
  labSaved: 'Your lab is saved. Open it again to continue.',
  replaced: 'The previous cluster was replaced. Undo brings it back.',
};

const ko: typeof en = {
  terminal: '터미널',
  close: '터미널 닫기',
  showTopology: '구성도 보기',
  hideTopology: '구성도 숨기기',
  preparing: '이 장의 클러스터를 준비하는 중…',
  wayOut: 'Ctrl+F6을 누르면 터미널에서 나갑니다.',
  hasWork:
    '샌드박스에 작업한 내용이 있습니다. 필요한 클러스터로 바꾸더라도 터미널 위의 버튼으로 돌아올 수 있습니다. 지금 샌드박스에서 계속하면 이 장의 명령이 맞지 않을 수 있습니다.',
  hasChanges: '이 클러스터에서 작업한 내용이 있습니다. 필요한 클러스터로 바꾸더라도 실행 취소로 돌아올 수 있습니다.',
  replace: '샌드박스 바꾸기',
  goOn: '지금 샌드박스에서 계속하기',
  hasAside: '이 클러스터에서 작업한 내용이 있습니다. 그 전에 작업하던 클러스터도 보관되어 있습니다.',
  backToChapter: '이 장의 클러스터로 돌아가기',
  stay: '지금 클러스터에서 계속하기',
  bringBack: '내 샌드박스로 돌아가기',
  ownIsBack: '샌드박스가 작업하던 그대로 돌아왔습니다.',
  ownIsGone: '그 샌드박스는 실행 취소 기록에 더 이상 남아 있지 않습니다.',
  confirmReplace: '샌드박스에 작업한 내용이 있습니다. 바꾸시겠습니까? 취소하면 지금 샌드박스에서 계속할 수 있습니다.',
  putAside: '작업하던 클러스터는 이 장의 다음 명령을 누르면 돌아옵니다.',
  broughtBack: '이 장의 클러스터가 작업하던 그대로 돌아왔습니다.',
  labSaved: '진행 중이던 실습은 저장했습니다. 다시 열면 이어서 할 수 있습니다.',
  replaced: '이전 클러스터를 새 클러스터로 바꿨습니다. 실행 취소를 누르면 되돌아갑니다.',
};

export const articleMessages: Catalog<typeof en> = { en, ko };
