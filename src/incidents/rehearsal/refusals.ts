import type { Translated } from '../../text/translated';
import { printable } from '../problems';

export const NODES_MAX = 32;
export const RESOURCES_MAX = 1_000;

const REFUSALS = {
  'no-cib': () => ({
    en: 'The files hold no CIB. Add a report, or the output of "pcs cluster cib".',
    ko: '파일에 CIB가 없습니다. 보고서나 "pcs cluster cib"의 출력을 추가하십시오.',
  }),
  'bad-xml': (line: string) => ({
    en: `The CIB is not well-formed XML (line ${line}).`,
    ko: `CIB가 올바른 XML이 아닙니다(${line}번째 줄).`,
  }),
  invalid: (problem: string) => ({
    en: `Pacemaker would refuse this CIB as not valid (${problem}). It may have been edited. Correct it, and try again.`,
    ko: `Pacemaker가 유효하지 않다고 거부할 CIB입니다(${problem}). 편집된 파일일 수 있습니다. 고친 뒤 다시 시도하십시오.`,
  }),
  'no-nodes': () => ({
    en: 'The CIB names no cluster node, so there is nothing to run. To configuration text, add the output of "pcs status" or "crm status".',
    ko: 'CIB에 클러스터 노드가 없어 실행할 것이 없습니다. 구성 텍스트라면 "pcs status"나 "crm status"의 출력을 추가하십시오.',
  }),
  'too-many-nodes': (count: string) => ({
    en: `The cluster has ${count} nodes. A rehearsal can have ${NODES_MAX}, remote nodes included.`,
    ko: `클러스터의 노드가 ${count}개입니다. 리허설은 원격 노드를 포함해 ${NODES_MAX}개까지 지원합니다.`,
  }),
  'too-many-resources': (count: string) => ({
    en: `The cluster has ${count} resources. A rehearsal can have ${RESOURCES_MAX}.`,
    ko: `클러스터의 리소스가 ${count}개입니다. 리허설은 ${RESOURCES_MAX}개까지 지원합니다.`,
  }),
  'bad-name': (name: string) => ({
    en: `The name "${name}" has characters that the name of a node, resource or agent can't have in a rehearsal.`,
    ko: `리허설에서 노드, 리소스, 에이전트의 이름에 쓸 수 없는 문자가 있습니다: "${name}"`,
  }),
  'bad-corosync': (problem: string) => ({
    en: `corosync.conf can't be used: ${problem}. Leave it out to rehearse with default timers.`,
    ko: `corosync.conf를 사용할 수 없습니다: ${problem}. 이 파일을 빼면 기본 타이머로 리허설합니다.`,
  }),
  'other-corosync': (node: string) => ({
    en: `corosync.conf doesn't list the node ${node} of the CIB. Are the files of the same cluster?`,
    ko: `CIB의 ${node} 노드가 corosync.conf에 없습니다. 같은 클러스터의 파일인지 확인하십시오.`,
  }),
  'no-start': (node: string) => ({
    en: `In the copy, the node ${node} doesn't join the cluster with these settings of corosync.`,
    ko: `이 corosync 설정으로는 사본에서 ${node} 노드가 클러스터에 합류하지 못합니다.`,
  }),
};

const DETAIL_LENGTH_MAX = 200;

/** Why a cluster can't be rehearsed. */
export class RehearsalError extends Error {
  readonly text: Translated;

  constructor(kind: keyof typeof REFUSALS, detail: string | number = '') {
    const text = REFUSALS[kind](printable(String(detail).slice(0, DETAIL_LENGTH_MAX)));
    super(text.en);
    this.text = text;
  }
}
