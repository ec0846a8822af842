/** Rules about corosync's files and its votes. */

import { loadConfig } from '../../../corosync/problems';
import { readFileIfThere } from '../../../machine/files';
import type { CorosyncSettings } from '../../../world/corosync';
import type { Machine } from '../../../world/machine';
import { corosyncRefuses } from '../../causes/catalog';
import { copyCommand } from '../../causes/copy';
import { on, onEach } from '../../diagnosis/cause';
import { machineOfNode } from '../../facts/clusters';
import { differences, sharedPartsOf } from '../../facts/corosync';
import { namesOf } from '../cib/configuration';
import { whileStopped } from '../commands';
import { aboutNodes, bySubject, listed, type Rule } from '../rule';
import { joinsAtBoot, type Site } from './site';

/** What each member would start with. */
const filesOf = ({ world, members }: Site) =>
  members.flatMap((machine) => {
    const loaded = loadConfig(world, machine);
    return loaded.kind === 'ok' ? { machine, ...loaded } : [];
  });

/** The settings in force, and those of the next start. */
function settingsOf(site: Site): CorosyncSettings[] {
  const running = site.members.flatMap(({ corosync }) => corosync?.settings ?? []);
  return [...running, ...filesOf(site).map(({ settings }) => settings)];
}

const totalOf = ({ nodes, quorum }: CorosyncSettings) =>
  nodes.reduce((sum, { votes }) => sum + votes, quorum.device?.votes ?? 0);
const neededOf = (settings: CorosyncSettings) =>
  Math.floor((settings.quorum.expectedVotes ?? totalOf(settings)) / 2) + 1;

/** The machines outside the largest group that has the same value. Between equals, a running member's value counts. */
function outliers(values: readonly { machine: Machine; value: string | null }[]): Machine[] {
  const online = (group: typeof values) => group.filter(({ machine }) => machine.corosync?.quorum.quorate).length;
  const groups = [...Map.groupBy(values, ({ value }) => String(value))].map(([, group]) => group);
  const [, ...rest] = groups.sort((a, b) => b.length - a.length || online(b) - online(a));
  return rest.flat().map(({ machine }) => machine);
}

const FILES = '/etc/corosync/{corosync.conf,authkey}';
const RESTART = 'pcs cluster stop --force && pcs cluster start';
const editConfig = (script: string) =>
  whileStopped(`sed -i '${script}' /etc/corosync/corosync.conf && pcs cluster sync`);

export const QUORUM_RULES = {
  'corosync-cannot-start': {
    reason: {
      ko: '실행 중인 corosync는 파일을 다시 읽지 않으므로, 노드가 펜싱되거나 재부팅한 뒤에야 합류하지 못하는 것이 드러납니다.',
      en: "A running corosync doesn't read its files again, so it shows only after a reboot that the node can't rejoin.",
    },
    source: 'corosync.conf(5), keyfile and nodelist',
    cure: {
      ko: '다른 노드에서 `corosync.conf`와 `authkey`를 복사하고 `corosync -t` 명령으로 확인합니다.',
      en: 'Copy `corosync.conf` and `authkey` from another node, and check with `corosync -t`.',
    },
    check({ world, members }) {
      const refused = members.flatMap((machine) => {
        const loaded = loadConfig(world, machine);
        return loaded.kind === 'problem' ? { machine, subject: loaded.problem.message.trim() } : [];
      });
      const sound = members.find((each) => !refused.some(({ machine }) => machine === each));
      return bySubject(refused, ({ subject: message, machines }, all) => ({
        fix: sound && all.map(({ machine }) => on(machine, copyCommand(sound, machine, FILES, '/etc/corosync/'))),
        ...corosyncRefuses(listed(machines), message),
      }));
    },
  },
  'corosync-differs': {
    reason: {
      ko: '설정이 다른 노드는 합류하지 못하거나, 쿼럼을 서로 다르게 계산합니다.',
      en: "Nodes with different settings don't join each other, or disagree about quorum.",
    },
    source: 'votequorum(5), Description; corosync.conf(5), config_version',
    cure: {
      ko: '설정이 올바른 노드에서 `pcs cluster sync` 명령을 실행한 뒤 corosync를 다시 읽히거나 다시 시작합니다.',
      en: 'Run `pcs cluster sync` on the node with the right file, then reload or restart corosync.',
    },
    check(site) {
      const files = filesOf(site);
      const odd = outliers(
        files.map(({ machine, settings }) => ({ machine, value: JSON.stringify(sharedPartsOf(settings)) })),
      );
      const usual = files.find(({ machine }) => !odd.includes(machine));
      if (!usual) return [];
      const parts = listed(files.flatMap(({ settings }) => differences(settings, usual.settings)));
      return aboutNodes(odd, (names) => ({
        fix: onEach([usual.machine.name], 'pcs cluster sync'),
        ko: `${names}의 corosync.conf에서 ${parts} 설정이 ${usual.machine.name} 노드와 다릅니다.`,
        en: `corosync.conf on ${names} differs from that on ${usual.machine.name} in ${parts}.`,
      }));
    },
  },
  'authkey-differs': {
    reason: {
      ko: '키가 다른 노드는 다음에 시작할 때 서로의 메시지를 받아들이지 않습니다.',
      en: "From their next start, nodes with different keys reject each other's messages.",
    },
    source: 'corosync.conf(5), keyfile',
    cure: { ko: '모든 노드에 같은 키 파일을 복사합니다.', en: 'Copy the same key to every node.' },
    check(site) {
      const { world, configuration, members } = site;
      const remotes = configuration.cluster.nodes.flatMap(({ kind, name }) =>
        kind === 'remote' ? (machineOfNode(world, name) ?? []) : [],
      );
      const remoteKey = '/etc/pacemaker/authkey';
      const keys = {
        '/etc/corosync/authkey': filesOf(site).flatMap(({ machine, key }) => (key ? { machine, value: key } : [])),
        [remoteKey]: (remotes.length > 0 ? [...members, ...remotes] : []).map((machine) => ({
          machine,
          value: readFileIfThere(machine, remoteKey) ?? null,
        })),
      };
      return Object.entries(keys).flatMap(([path, values]) => {
        const odd = outliers(values);
        const apart = namesOf(odd.filter(({ corosync }) => corosync && !corosync.quorum.quorate));
        const usual = values.find(({ machine }) => !odd.includes(machine))?.machine;
        return aboutNodes(odd, (names) => ({
          subject: path,
          fix: usual && [...odd.map((each) => on(each, copyCommand(usual, each, path))), ...onEach(apart, RESTART)],
          ko: `${names}의 ${path} 파일이 다른 노드의 것과 다릅니다.`,
          en: `${path} on ${names} is not the key of the other nodes.`,
        }));
      });
    },
  },
  'corosync-unauthenticated': {
    reason: {
      ko: '네트워크의 어떤 머신이든 클러스터에 메시지를 보내 멤버가 될 수 있습니다.',
      en: 'Any machine on the network can send the cluster messages, and become a member.',
    },
    source: 'corosync.conf(5), crypto_hash',
    cure: {
      ko: '모든 노드에 같은 authkey를 두고 `crypto_hash: sha256`, `crypto_cipher: aes256`을 설정합니다.',
      en: 'Give every node the same authkey, and set `crypto_hash: sha256` and `crypto_cipher: aes256`.',
    },
    // The other transports can't authenticate.
    check: (site) =>
      settingsOf(site).some(({ transport, crypto }) => transport === 'knet' && crypto.hash === 'none') && {
        ko: 'corosync가 메시지를 인증하지 않습니다(crypto_hash: none).',
        en: "corosync doesn't authenticate its messages (crypto_hash: none).",
      },
  },
  'node-holds-quorum': {
    reason: {
      ko: '노드 하나만 멈춰도 나머지 노드가 쿼럼을 잃어, 펜싱도 복구도 하지 못합니다.',
      en: 'The loss of one node takes quorum from all others, which then neither fence nor recover.',
    },
    source: 'votequorum(5), two_node and expected_votes',
    cure: {
      ko: '클러스터를 중지한 상태에서 노드마다 한 표를 줍니다. 노드가 두 대이면 `two_node: 1`을 설정하거나 쿼럼 장치를 추가합니다.',
      en: 'With the cluster stopped, give each node one vote. With two nodes, set `two_node: 1` or add a quorum device.',
    },
    check(site) {
      if (site.configuration.cluster.options.noQuorumPolicy === 'ignore') return [];
      const weak = settingsOf(site).flatMap((settings) => {
        const { nodes, quorum } = settings;
        if (nodes.length < 2 || quorum.autoTieBreaker || (quorum.twoNode && nodes.length === 2)) return [];
        const [total, needed] = [totalOf(settings), neededOf(settings)];
        const vital = nodes.filter(({ votes }) => total - votes < needed);
        const machines = vital.map(({ name, addresses }) => name ?? addresses['0'] ?? '');
        const isPair = nodes.length === 2 && !quorum.device;
        const why = isPair
          ? 'two_node: 0'
          : quorum.expectedVotes === null
            ? `quorum_votes: ${nodes.map(({ votes }) => votes).join('+')}`
            : `expected_votes: ${quorum.expectedVotes}`;
        if (vital.length === 0) return [];
        return {
          machines,
          fix: editConfig(isPair ? '/two_node/d; /provider:/a two_node: 1' : '/quorum_votes/d; /expected_votes/d'),
          ko: `쿼럼에 ${total}표 중 ${needed}표가 필요해(${why}), ${machines.join(' 또는 ')} 노드가 없으면 쿼럼을 잃습니다.`,
          en: `Quorum takes ${needed} of ${total} votes (${why}), so it is lost with ${machines.join(' or ')}.`,
        };
      });
      return weak.slice(0, 1);
    },
  },
  'quorum-too-low': {
    reason: {
      ko: '두 파티션이 동시에 쿼럼을 가질 수 있습니다.',
      en: 'Two partitions can have quorum at the same time.',
    },
    source: 'votequorum(5), expected_votes',
    cure: {
      ko: '클러스터를 중지한 상태에서 `corosync.conf`의 `expected_votes`를 지워 노드 목록으로 계산하게 합니다.',
      en: 'With the cluster stopped, remove `expected_votes` from `corosync.conf`, so that it is counted from the node list.',
    },
    fix: () => editConfig('/expected_votes/d'),
    check: (site) =>
      settingsOf(site)
        .filter((each) => !each.quorum.allowDownscale && 2 * neededOf(each) <= totalOf(each))
        .slice(0, 1)
        .map((each) => ({
          ko: `expected_votes: ${each.quorum.expectedVotes} 설정 때문에 ${totalOf(each)}표 중 ${neededOf(each)}표로 쿼럼을 얻습니다.`,
          en: `With expected_votes: ${each.quorum.expectedVotes}, quorum takes only ${neededOf(each)} of ${totalOf(each)} votes.`,
        })),
  },
  'no-wait-for-all': {
    reason: {
      ko: '네트워크가 끊긴 채 부팅한 노드가 따로 쿼럼을 얻어, 살아남은 노드를 펜싱하거나 서비스를 중복 실행할 수 있습니다.',
      en: 'Nodes that boot behind a broken network can gain quorum of their own, and then fence the survivors or run their services a second time.',
    },
    source: 'votequorum(5), wait_for_all and last_man_standing',
    cure: {
      ko: '모든 노드에서 클러스터를 중지하고 `pcs quorum update wait_for_all=1` 명령을 실행한 뒤 다시 시작합니다.',
      en: 'Stop the cluster on all nodes, run `pcs quorum update wait_for_all=1`, and start it again.',
    },
    fix: () => whileStopped('pcs quorum update wait_for_all=1'),
    check(site) {
      // A node that stays off, or is started by hand, can't come back to fence.
      const returns = site.members.some(joinsAtBoot) && site.configuration.cluster.options.stonithAction === 'reboot';
      const hasty = settingsOf(site).find(
        ({ quorum }) => !quorum.waitForAll && (quorum.lastManStanding || (quorum.twoNode && returns)),
      );
      if (!hasty) return [];
      const option = hasty.quorum.twoNode ? 'two_node' : 'last_man_standing';
      return {
        ko: `corosync에 ${option} 설정이 있지만 wait_for_all 설정은 꺼져 있습니다.`,
        en: `corosync has ${option}, but wait_for_all is off.`,
      };
    },
  },
  'quorum-device-down': {
    reason: {
      ko: '장치의 표가 없으면 노드 하나만 더 멈춰도 쿼럼을 잃을 수 있습니다.',
      en: "Without the device's vote, the next loss of a node can cost quorum.",
    },
    source: 'pcs(8), quorum device',
    cure: {
      ko: '`pcs quorum device status` 명령으로 확인하고 corosync-qdevice와 corosync-qnetd를 시작합니다.',
      en: 'Check `pcs quorum device status`, and start corosync-qdevice and corosync-qnetd.',
    },
    fix: ({ machines }) => onEach(machines, 'systemctl start corosync-qdevice'),
    check({ members }) {
      const unheard = members.filter(
        ({ corosync }) => corosync?.settings.quorum.device && !corosync.quorum.device?.votesCast,
      );
      return aboutNodes(unheard, (names) => ({
        ko: `쿼럼 장치가 구성되어 있지만 ${names} 노드에 표를 주지 않습니다.`,
        en: `A quorum device is configured, but gives ${names} no vote.`,
      }));
    },
  },
} satisfies Record<string, Rule<Site>>;
