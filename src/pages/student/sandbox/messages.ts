import type { Catalog } from '../../../text/translated';

const en = {
  lead: 'Type and break whatever you like. Nothing is graded, and your other clusters and labs are kept.',
  clusters: 'Start from a cluster that works',
  unknown: (name: string) => `There is no cluster named “${name}”. Choose one below.`,
  machines:
    'Set up machines with your own names, addresses and disks, or paste a guide and follow it as it was written.',
  own: 'Or bring your own',
  incident: 'Open a real cluster’s logs, report or cib.xml. See what failed and why, and try a change on a copy.',
  checkpoints: 'Classroom checkpoints',
  independent: 'Each suggestion assumes a healthy cluster, so use **Undo** or **Menu → Start over** between them.',
  more: 'Nothing is graded here. **Faults** in the top bar has more ways to break things, and the [sandbox](#sandbox) has other clusters.',
};

const ko: typeof en = {
  lead: '마음껏 명령을 입력하고 장애를 일으켜 보십시오. 채점하지 않으며, 다른 클러스터를 열어도 작업하던 클러스터와 실습은 그대로 보관됩니다.',
  clusters: '동작하는 클러스터에서 시작하기',
  unknown: (name) => `“${name}” 클러스터는 없습니다. 아래에서 선택하십시오.`,
  machines: '원하는 이름, 주소, 디스크로 머신을 만들거나, 가이드를 붙여 넣고 적힌 그대로 따라 합니다.',
  own: '내 환경 가져오기',
  incident: '실제 클러스터의 로그, 보고서, cib.xml을 열어 장애 원인을 살펴보고, 복사본에서 변경을 미리 해 봅니다.',
  checkpoints: '수업 체크포인트',
  independent:
    '각 실험은 정상 상태에서 시작해야 합니다. 다음 실험 전에 **실행 취소**나 **메뉴 → 처음부터 다시 시작**을 누르십시오.',
  more: '여기서는 채점하지 않습니다. 상단의 **장애** 메뉴에서 다른 장애를 일으키거나 [샌드박스](#sandbox)에서 다른 클러스터를 열 수 있습니다.',
};

export const sandboxMessages: Catalog<typeof en> = { en, ko };
