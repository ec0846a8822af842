import type { Catalog } from '../../../text/translated';

const en = {
  canFence: 'The cluster can fence every node.',
  keepsRunning: (id: string) => `${id} keeps running.`,
  staysBlank: (disks: string) => `These disks stay unused: ${disks}.`,
  diskTaken: 'One of them has been written to.',
  ignoresQuorum: 'no-quorum-policy is ignore.',
  respectsQuorum: "The cluster doesn't ignore quorum.",
  notYet: (machine?: string | null) => `This is not yet the case ${machine ? `on ${machine}` : 'in the cluster'}.`,
  notRunning: 'The machine is not running.',
  remarks: {
    failed: 'This failed:',
    looked: 'This changed nothing:',
    differs: 'This fails in a script. Rewrite it so that it needs no terminal:',
  },
};

const ko: typeof en = {
  canFence: '클러스터가 모든 노드를 펜싱할 수 있습니다.',
  keepsRunning: (id) => `${id} 리소스가 계속 실행됩니다.`,
  staysBlank: (disks) => `${disks} 디스크는 사용하지 않습니다.`,
  diskTaken: '그중 사용된 디스크가 있습니다.',
  ignoresQuorum: 'no-quorum-policy가 ignore입니다.',
  respectsQuorum: '클러스터가 쿼럼을 무시하지 않습니다.',
  notYet: (machine) => `${machine ?? '클러스터'}에서 아직 확인되지 않습니다.`,
  notRunning: '머신이 켜져 있지 않습니다.',
  remarks: {
    failed: '실패한 명령입니다:',
    looked: '아무것도 바꾸지 않은 명령입니다:',
    differs: '스크립트에서는 실패합니다. 터미널 없이 실행되는 형태로 고치십시오:',
  },
};

/** Proposed goals, comments in recorded scripts, and the results of the tester. */
export const sandboxMessages: Catalog<typeof en> = { en, ko };
