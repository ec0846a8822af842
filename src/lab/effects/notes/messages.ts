import { entryOf } from '../../../kernel/records';
import type { Translated } from '../../../text/translated';
import { asCode } from '../wording/statement';

export const SAVED: Translated = {
  en: 'the earlier changes are now saved, and survive a reboot',
  ko: '앞서 바꾼 설정이 저장되어 재부팅 후에도 유지됩니다',
};

export const NOT_STARTED: Translated = {
  en: 'the cluster is configured, but not started here yet',
  ko: '클러스터가 구성되었지만 여기서는 아직 시작되지 않았습니다',
};

export const FORMED: Translated = {
  en: 'these nodes have formed a cluster',
  ko: '이 노드들이 하나의 클러스터를 이루었습니다',
};

export const missingOn = (nodes: readonly string[]): Translated => ({
  en: `this change is local, and ${nodes.join(', ')} ${nodes.length > 1 ? "don't" : "doesn't"} have it`,
  ko: `로컬 변경이므로 ${nodes.join(', ')}에는 적용되지 않았습니다`,
});

const OPERATIONS_KO = { start: '시작', stop: '중지', promote: '승격', demote: '강등' };

export function failed(resource: string, operation: string, reason: string): Translated {
  const quote = reason && `: ${asCode(reason)}`;

  return {
    en: `the ${operation} of ${asCode(resource)} failed${quote}`,
    ko: `${asCode(resource)} 리소스의 ${entryOf(OPERATIONS_KO, operation) ?? operation} 작업이 실패했습니다${quote}`,
  };
}
