import type { Catalog } from '../../../text/translated';

const en = {
  rehearse: 'Rehearse this cluster',
  building: 'Building the copy…',
  refused: 'This cluster can’t be rehearsed',
  title: (name: string) => `Rehearsal of ${name}`,
  intro:
    'This is a simulated copy of your cluster, and nothing you do here reaches the real one. Cut a node’s power in the topology, or try a command before you type it in production.',
  stress: 'Run the stress test',
  export: 'Export the copy',
  storage: 'The copy holds no passwords, and is saved in this browser only. A lab can start from its backup.',
  changes: 'Your changes',
  noChanges: 'The configuration is as recorded.',
  notRunning: 'No node runs Pacemaker, so the configuration can’t be read.',
  difference: 'Differences from the recorded configuration',
  download: 'Download the CIB patch',
  apply: 'To apply it, check that the real configuration hasn’t changed since, then run:',
  masked: (ids: string) =>
    `There is no patch, because it would overwrite real values with **** (${ids}). Repeat your commands on the real cluster instead.`,
  omission: 'Not in the copy',
  'stand-in': 'Stand-ins',
  standIns: 'These agents need software or hardware that the files don’t hold, so stand-ins play them.',
  assumption: 'Assumptions',
  machines: 'Machines',
};

const ko: typeof en = {
  rehearse: '이 클러스터로 리허설',
  building: '사본을 만드는 중…',
  refused: '이 클러스터는 리허설할 수 없습니다',
  title: (name) => `${name} 리허설`,
  intro:
    '실제 클러스터를 시뮬레이션한 사본이며, 여기서 하는 작업은 실제 클러스터에 영향을 주지 않습니다. 구성도에서 전원을 끊어 보거나, 운영 환경에 입력할 명령을 미리 실행해 보십시오.',
  stress: '스트레스 테스트 실행',
  export: '사본 내보내기',
  storage: '사본에는 암호가 없으며 이 브라우저에만 저장됩니다. 내보낸 사본은 실습의 시작 상태로 쓸 수 있습니다.',
  changes: '변경한 내용',
  noChanges: '설정이 기록된 그대로입니다.',
  notRunning: 'Pacemaker를 실행하는 노드가 없어 설정을 읽을 수 없습니다.',
  difference: '기록된 설정과의 차이',
  download: 'CIB 패치 내려받기',
  apply: '적용하려면 그사이 실제 설정이 바뀌지 않았는지 확인한 뒤 다음 명령을 실행합니다.',
  masked: (ids) =>
    `실제 값을 ****로 덮어쓰게 되므로 패치를 만들지 않습니다(${ids}). 대신 실제 클러스터에서 같은 명령을 실행하십시오.`,
  omission: '사본에 없는 것',
  'stand-in': '대역',
  standIns: '다음 에이전트에 필요한 소프트웨어나 하드웨어는 파일에 없으므로 대역(stand-in)이 대신합니다.',
  assumption: '가정',
  machines: '머신',
};

export const rehearsalMessages: Catalog<typeof en> = { en, ko };
