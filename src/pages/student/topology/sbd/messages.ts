import type { Catalog } from '../../../../text/translated';

const en = {
  watchdog: 'watchdog',
  fed: (node: string, seconds: number) => `sbd feeds the watchdog of ${node}, whose timeout is ${seconds} s.`,
  unfed: (node: string) => `Nothing feeds the watchdog of ${node}.`,
  wasReset: (node: string) => `${node} was reset.`,
  msgwait: (node: string, target: string) => `${node} waits for msgwait to pass. By then, ${target} must have reset.`,
  daemon: {
    feeding: (node: string) => `sbd runs on ${node}.`,
    hanging: (node: string) => `sbd hangs on ${node}.`,
    withholding: (node: string) => `sbd on ${node} has stopped feeding the watchdog.`,
    stopped: (node: string) => `sbd is not running on ${node}.`,
  },
  slot: (node: string, message: string | null) =>
    message === null ? `The slot of ${node} is clear.` : `The slot of ${node} holds the message “${message}”.`,
  lostDisk: (node: string) => `${node} can’t read the SBD disk.`,
};

const ko: typeof en = {
  watchdog: '워치독',
  fed: (node, seconds) => `sbd가 ${node}의 워치독을 갱신합니다. 타임아웃은 ${seconds}초입니다.`,
  unfed: (node) => `${node}의 워치독이 갱신되지 않습니다.`,
  wasReset: (node) => `${node} 노드가 리셋되었습니다.`,
  msgwait: (node, target) => `${node} 노드가 ${target}의 리셋을 msgwait만큼 기다립니다.`,
  daemon: {
    feeding: (node) => `${node}에서 sbd가 실행 중입니다.`,
    hanging: (node) => `${node}의 sbd가 멈췄습니다.`,
    withholding: (node) => `${node}의 sbd가 워치독 갱신을 중단했습니다.`,
    stopped: (node) => `${node}에서 sbd가 실행 중이 아닙니다.`,
  },
  slot: (node, message) =>
    message === null ? `${node}의 슬롯은 비어 있습니다.` : `${node}의 슬롯에 ${message} 메시지가 있습니다.`,
  lostDisk: (node) => `${node} 노드가 SBD 디스크를 읽지 못합니다.`,
};

export const sbdMessages: Catalog<typeof en> = { en, ko };
