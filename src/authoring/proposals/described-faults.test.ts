import { expect, test } from 'vitest';
import { startWorld } from '../../lab/worlds/worlds';
import { describedFaults, namedSurvivors } from './described-faults';

const pair = await startWorld('after-practice-pair', 1);
const kindsIn = (prose: string, commands = '') => describedFaults(prose, commands, pair).map(({ kind }) => kind);

test.each([
  ['When the link between the two nodes is cut, the site must stay up.', 'split'],
  ['Pull the heartbeat cable and watch.', 'split'],
  ['두 노드 사이의 링크가 끊어져도 서비스가 유지되어야 합니다.', 'split'],
  ['If a node freezes, the other takes over.', 'freeze'],
  ['커널 패닉이 일어나도 복구되어야 합니다.', 'panic'],
  ['The volume must outlast it when one storage path fails.', 'storage-path'],
  ['If the quorum device fails, both nodes carry on.', 'quorum-device'],
])('the sentence "%s" describes the fault %s', (sentence, kind) => {
  expect(kindsIn(sentence)).toEqual([kind]);
});

test.each([
  ['virsh suspend node1', 'freeze'],
  ['echo c > /proc/sysrq-trigger', 'panic'],
  ['firewall-cmd --remove-service=high-availability', 'split'],
  ['ip link set eth1 down', 'split'],
  ['pcs node standby node1', 'standby'],
  ['pkill -9 corosync', 'corosync'],
  ['sudo reboot', 'reboot'],
])('the command "%s" causes the fault %s', (command, kind) => {
  expect(kindsIn('', command)).toEqual([kind]);
});

test('prohibitions, set-up and words that only look alike are no faults', () => {
  const prose = 'Do not pull the cable. The symbolic link is broken. Add a second link. 링크를 끊지 마십시오.';
  const commands = 'ip link set eth1 down; ip link set eth1 up\npcs stonith update fence pcmk_reboot_action=off';

  expect(kindsIn(prose, commands)).toEqual([]);
});

test('a node has to survive only if the text says so', () => {
  expect(namedSurvivors('Work on node2. After the cut, node1 must win the race.', pair)).toEqual(['node1']);
  expect(namedSurvivors('Work on node2. One node must survive the cut.', pair)).toEqual([]);
});
