import type { Catalog } from '../../text/translated';
import type { Component } from '../logs/components';

/** What each program is for, for a reader who has not met its name. */

const en: Record<Component, string> = {
  controller: 'coordinates the cluster’s actions',
  scheduler: 'decides where resources run',
  fencer: 'carries out fencing',
  executor: 'runs the resource agents',
  cib: 'keeps the cluster’s configuration and status',
  attributes: 'keeps node attributes and fail counts',
  remote: 'runs resources on a remote node',
  pacemaker: 'starts and watches Pacemaker’s daemons',
  qdevice: 'asks the quorum server for its vote',
  qnetd: 'the quorum server',
  corosync: 'provides membership, messaging and quorum',
  heartbeat: 'provides membership and messaging',
  sbd: 'fences its own node with a watchdog',
  dlm: 'manages locks for shared storage',
  booth: 'grants tickets to sites',
  pcsd: 'serves pcs and its web interface',
  drbd: 'part of DRBD’s disk replication',
  proxmox: 'a cluster service of Proxmox VE',
  keepalived: 'manages virtual IPs and health checks',
  tool: 'a Pacemaker command',
  fenceAgent: 'operates a fence device',
  agent: 'a resource agent',
};

const ko: typeof en = {
  controller: '클러스터 작업 조율',
  scheduler: '리소스 배치 결정',
  fencer: '펜싱 실행',
  executor: '리소스 에이전트 실행',
  cib: '클러스터 설정과 상태 관리',
  attributes: '노드 속성과 실패 횟수 관리',
  remote: '원격 노드의 리소스 실행',
  pacemaker: 'Pacemaker 데몬 시작과 감시',
  qdevice: '쿼럼 서버에 투표 요청',
  qnetd: '쿼럼 서버',
  corosync: '멤버십, 메시지 전달, 쿼럼 담당',
  heartbeat: '멤버십과 메시지 전달 담당',
  sbd: '워치독으로 자기 노드 펜싱',
  dlm: '공유 스토리지 잠금 관리',
  booth: '사이트에 티켓 부여',
  pcsd: 'pcs와 웹 인터페이스의 요청 처리',
  drbd: 'DRBD 디스크 복제 도구',
  proxmox: 'Proxmox VE 클러스터 서비스',
  keepalived: '가상 IP와 상태 검사 관리',
  tool: 'Pacemaker 명령',
  fenceAgent: '펜스 장치 제어',
  agent: '리소스 에이전트',
};

export const componentMessages: Catalog<typeof en> = { en, ko };
