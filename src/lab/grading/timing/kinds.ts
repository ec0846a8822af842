import type { Action } from '../../../search/schedule';
import { inBoth, type Translated } from '../../../text/translated';
import type { SearchKind } from '../../format/search-kinds';

const NAMES: Readonly<Record<SearchKind, Translated>> = {
  'power-off': { ko: '전원 차단', en: 'power loss' },
  reset: { ko: '리셋', en: 'reset' },
  reboot: { ko: '재부팅', en: 'reboot' },
  freeze: { ko: '머신 멈춤', en: 'freeze' },
  link: { ko: '링크 단절', en: 'cut link' },
  'storage-path': { ko: '스토리지 경로 단절', en: 'cut storage path' },
  kill: { ko: '리소스 강제 종료', en: 'killed resource' },
  corosync: { ko: 'corosync 강제 종료', en: 'killed corosync' },
  'fence-outage': { ko: '펜싱 실패', en: 'failing fence device' },
};

export const kindsText = (kinds: readonly SearchKind[]): Translated =>
  inBoth((language) => kinds.map((kind) => NAMES[kind][language]).join(', '));

/** To a student, a split is a cut link too. */
export function isAmong(action: Action, kinds: readonly SearchKind[]): boolean {
  if (action.kind === 'repair') return isAmong(action.of, kinds);
  return kinds.some((kind) => kind === (action.kind === 'split' ? 'link' : action.kind));
}
