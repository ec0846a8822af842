/** The entries of the check `state` in words. */
import { groupBy } from '../../kernel/group';
import type { Translated } from '../../text/translated';
import type { Change } from './state-changes';

/** `{on}` stands for the subjects, `{other}` for a relation's resource, and `$1` for what the pattern finds in `KEY=VALUE`. */
const SENTENCES: readonly (readonly [entry: RegExp, ko: string, en: string])[] = [
  [/^hostname.*=(.+)/, '{on}의 호스트 이름은 $1입니다.', '{on} is called $1.'],
  [/^package (\S+)=true/, '{on}에 $1 패키지가 설치되어 있습니다.', '$1 is installed on {on}.'],
  [/^package (\S+)=false/, '{on}에 $1 패키지가 없습니다.', '$1 is removed from {on}.'],
  [/^service (\S+) running=true/, '{on}에서 $1 서비스가 실행됩니다.', '$1 runs on {on}.'],
  [/^service (\S+) running=false/, '{on}에서 $1 서비스가 멈춰 있습니다.', '$1 is stopped on {on}.'],
  [/^service (\S+) enabled=true/, '{on}에서 $1 서비스가 부팅할 때 시작됩니다.', '$1 starts at boot on {on}.'],
  [
    /^service (\S+) enabled=false/,
    '{on}에서 $1 서비스가 부팅할 때 시작되지 않습니다.',
    "$1 doesn't start at boot on {on}.",
  ],
  [/^firewall (\S+)=true/, '{on}의 방화벽이 $1 연결을 허용합니다.', 'The firewall of {on} admits $1.'],
  [
    /^firewall (\S+) permanent=true/,
    '{on}의 방화벽이 재부팅 후에도 $1 연결을 허용합니다.',
    'After a reboot, {on} still admits $1.',
  ],
  [/^user (\S+)=true/, '{on}에 $1 계정이 있습니다.', 'The account $1 exists on {on}.'],
  [/^user (\S+) in (\S+)=true/, '{on}의 $1 계정이 $2에 속합니다.', '$1 is a member of $2 on {on}.'],
  [/^file (\S+) mode=(\d+)/, '{on}에서 $1 경로의 권한이 $2입니다.', '$1 has the mode $2 on {on}.'],
  [/^file (\S+) owner=(.+)/, '{on}에서 $1 경로의 소유자가 $2입니다.', '$1 belongs to $2 on {on}.'],
  [/^file (\S+) (?:line|digest) .*/, '{on}의 $1 파일이 과제대로 작성되어 있습니다.', '$1 on {on} is as the task says.'],
  [/^file (\S+)=true/, '{on}에 $1 경로가 있습니다.', '$1 exists on {on}.'],
  [/^file (\S+)=false/, '{on}에 $1 경로가 없습니다.', '$1 is removed from {on}.'],
  [/^mount (\S+)=false/, '{on}의 $1 디렉터리가 마운트 해제되어 있습니다.', "$1 isn't mounted on {on}."],
  [/^mount (\S+)=(\w+)/, '{on}의 $1 디렉터리에 $2 파일 시스템이 마운트되어 있습니다.', '$1 is mounted on {on} ($2).'],
  [/^volume (\S+) size=(\d\w+)/, '$1 볼륨의 크기가 약 $2입니다.', 'The volume $1 has about $2.'],
  [
    /^volume (\S+) filesystem=(?!false)(.+)/,
    '$1 볼륨에 $2 파일 시스템이 있습니다.',
    'The volume $1 is formatted with $2.',
  ],
  [/^volume (\S+) disks=1$/, '$1 볼륨 그룹이 디스크 1개를 사용합니다.', 'The volume group $1 has one disk.'],
  [/^volume (\S+) disks=(\d+)/, '$1 볼륨 그룹이 디스크 $2개를 사용합니다.', 'The volume group $1 has $2 disks.'],
  [/^target (\S+) lun (\d+) size=(\d\w*)/, '$1 타깃의 LUN $2 크기가 약 $3입니다.', 'LUN $2 of $1 has about $3.'],
  [/^target (\S+) acl (\S+)=rw/, '$2 이니시에이터가 $1 타깃을 읽고 쓸 수 있습니다.', '$2 may read and write $1.'],
  [/^target (\S+)=true/, '{on}에 $1 타깃이 있습니다.', '{on} has the target $1.'],
  [/^node (standby|maintenance)=true/, '{on} 노드가 $1 상태입니다.', '{on}: the node is in $1.'],
  [/^node (standby|maintenance)=false/, '{on} 노드가 $1 상태가 아닙니다.', '{on}: the node is not in $1.'],
  [/^agent=false/, '{on} 리소스가 삭제되어 있습니다.', '{on} is deleted.'],
  [/^agent=(.+)/, '{on} 리소스의 에이전트는 $1입니다.', 'The agent of {on} is $1.'],
  [/^op monitor interval=(\d\w*)$/, '{on} 리소스를 $1 간격으로 모니터링합니다.', 'The cluster monitors {on} every $1.'],
  [/^after .*=true$/, '{on} 리소스가 {other} 다음에 시작됩니다.', '{on} starts after {other}.'],
  [
    /^order after .*=promote-start$/,
    '{on} 리소스가 {other}의 승격을 기다립니다.',
    '{on} waits until {other} is promoted.',
  ],
  [
    /^(?:with|follows) .*=true$/,
    '{on} 리소스가 항상 {other} 리소스와 같은 노드에서 실행됩니다.',
    'The cluster always runs {on} on the same node as {other}.',
  ],
  [
    /^apart .*=true$/,
    '{on} 리소스가 {other} 리소스와 같은 노드에서 실행되지 않습니다.',
    '{on} never shares a node with {other}.',
  ],
  [/^prefers (\S+)=true/, '{on} 리소스가 $1 노드를 선호합니다.', '{on} prefers $1.'],
  [/^avoids (\S+)=true/, '{on} 리소스가 $1 노드를 피합니다.', '{on} avoids $1.'],
  [/^banned from (\S+)=true/, '{on} 리소스는 $1에서 실행될 수 없습니다.', '{on} may not run on $1.'],
  [/^score (\S+)=(-?\d+)$/, '{on} 리소스의 $1 노드 점수는 $2입니다.', 'The score of {on} on $1 is $2.'],
  [/^rule reads (\S+)=true/, '$1 값을 읽는 규칙이 {on} 리소스를 배치합니다.', 'A rule about $1 places {on}.'],
];

/** An entry without its subject. */
export function settingText({ key, value }: Change): string {
  if (value === true) return key;
  return value === false ? `no ${key}` : `${key.replace(/^(meta|parameter|property) /, '')}=${value}`;
}

export function sentencesFor(changes: readonly Change[]): Translated[] {
  const sentences = new Map<string, Translated>();
  const others: { on: string; setting: string }[] = [];
  for (const [entry, alike] of groupBy(changes, ({ key, value }) => `${key}=${value}`)) {
    const on = alike.map(({ label }) => label).join(', ');
    const [pattern, ko, en] = SENTENCES.find(([each]) => each.test(entry)) ?? [];
    if (!pattern || !ko || !en) {
      others.push({ on, setting: settingText(alike[0]) });
      continue;
    }
    const filled = (text: string) =>
      entry
        .replace(pattern, text)
        .replace(/\{(on|other)\}/g, (_, name) => (name === 'on' ? on : (alike[0].other ?? '')));
    sentences.set(filled(en), { ko: filled(ko), en: filled(en) });
  }
  const listed = [...groupBy(others, ({ on }) => on)].map(([on, alike]) => {
    const all = alike.map(({ setting }) => setting).join(', ');
    return {
      ko: `${on || '클러스터'}에 다음 설정이 적용되어 있습니다: ${all}.`,
      en: `Set on ${on || 'the cluster'}: ${all}.`,
    };
  });
  return [...sentences.values(), ...listed];
}
