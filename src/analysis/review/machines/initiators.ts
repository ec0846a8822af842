/** Rules about how the nodes log in to their iSCSI targets. */

import { entryOf } from '../../../kernel/records';
import { inPrefix } from '../../../network/addresses';
import { routeTo } from '../../../network/routes';
import { configuredName } from '../../../servers/iscsid/settings';
import { devicesOn } from '../../../storage/devices';
import type { Machine } from '../../../world/machine';
import { noAcl } from '../../causes/catalog';
import { on, onEach } from '../../diagnosis/cause';
import { lacksAcl } from '../../facts/san';
import { unitFacts } from '../../facts/units';
import { bySubject, listed, type Observation, type Rule } from '../rule';
import { isAutomatic, type Login, type San, sessionsOf } from './san';

function byTarget(
  logins: readonly Login[],
  text: (target: string, machines: string, logins: Login[]) => Observation,
): Observation[] {
  const sightings = logins.map((login) => ({ ...login, subject: login.target, machine: login.initiator }));
  return bySubject(sightings, ({ target, machines }, group) => text(target, listed(machines), group));
}

const nameOf = (machine: Machine) => configuredName(machine).toLowerCase();

const logsInAtBoot = (machine: Machine) => ['iscsi', 'open-iscsi'].some((unit) => unitFacts(machine, unit).enabled);

/** Whether a session of now would be missing after a boot. */
const isManual = (login: Login) =>
  sessionsOf(login).some(
    ({ portal }) =>
      !logsInAtBoot(login.initiator) ||
      !login.records.some((record) => record.portal.address === portal.address && isAutomatic(record)),
  );

/** The networks over which an initiator has sessions with a target. */
const pathsOf = ({ world }: San, login: Login): number =>
  new Set(sessionsOf(login).map(({ portal }) => routeTo(world, login.initiator, portal.address)?.nic.name)).size;

/** The networks of both ends that serve nothing but storage: no uplink, no corosync link and no virtual IP. */
function storageNetworksOf({ world, virtualIps }: San, { initiator, server }: Login): number {
  const taken = [...virtualIps, ...Object.values(initiator.corosync?.localAddresses ?? {})];
  return initiator.network.nics.filter(
    ({ network, addresses }) =>
      network !== null &&
      entryOf(world.networks, network)?.forward === 'none' &&
      addresses.some(({ address }) => !address.includes(':')) &&
      !addresses.some(({ address, prefix }) => taken.some((each) => inPrefix(each, address, prefix))) &&
      server.network.nics.some(
        (nic) => nic.network === network && nic.addresses.some(({ origin }) => origin === 'static'),
      ),
  ).length;
}

const hasMultipath = (login: Login) =>
  sessionsOf(login).some(({ disks }) =>
    disks.some(({ device }) => devicesOn(login.initiator, device).some(({ type }) => type === 'mpath')),
  );

export const INITIATOR_RULES = {
  'manual-login': {
    reason: {
      ko: '재부팅한 노드가 공유 디스크 없이 클러스터에 합류합니다.',
      en: 'After a reboot the node joins the cluster without its shared disks.',
    },
    source: 'Open-iSCSI README, 7.3 Automate Target Logins',
    cure: {
      ko: '`iscsiadm -m node -o update -n node.startup -v automatic` 명령을 실행하고 `iscsi.service` 유닛을 켭니다.',
      en: 'Run `iscsiadm -m node -o update -n node.startup -v automatic`, and enable `iscsi.service`.',
    },
    fix: ({ subject, machines }) =>
      onEach(machines, `iscsiadm -m node -T ${subject} -o update -n node.startup -v automatic; systemctl enable iscsi`),
    check: ({ logins, managedLogins }) =>
      byTarget(
        logins.filter((login) => !managedLogins.includes(login.target) && isManual(login)),
        (target, machines, [login]) => {
          const setting = login && logsInAtBoot(login.initiator) ? 'node.startup' : 'iscsi.service';
          return {
            ko: `${machines} 노드는 ${target} 타깃을 사용하지만 부팅할 때 로그인하지 않습니다(${setting}).`,
            en: `${target} is in use on ${machines}, but isn't logged in to at boot (${setting}).`,
          };
        },
      ),
  },
  'initiator-without-acl': {
    reason: {
      ko: '타깃이 새 로그인을 거부합니다. 이미 열린 세션이 있다면 그것만 유지됩니다.',
      en: 'The target refuses a new login. Only a session that is already open would live on.',
    },
    source: 'targetcli(8), Configuring iSCSI: ACLs',
    cure: {
      ko: '`/etc/iscsi/initiatorname.iscsi`의 이름과 타깃의 ACL을 일치시킵니다.',
      en: "Make the name in `/etc/iscsi/initiatorname.iscsi` and the target's ACL agree.",
    },
    check: ({ logins }) =>
      byTarget(
        logins.filter(({ server, target, initiator }) => lacksAcl(server, target, nameOf(initiator))),
        (target, machines, group) => ({
          fix: group.map(({ server, initiator }) =>
            on(server, `targetcli iscsi/${target}/tpg1/acls create ${nameOf(initiator)} && targetcli saveconfig`),
          ),
          ...noAcl(target, machines, listed(group.map(({ initiator }) => nameOf(initiator)))),
        }),
      ),
  },
  'initiator-name-shared': {
    reason: {
      ko: '타깃이 두 노드를 구별하지 못해, 한 노드의 로그인이 다른 노드의 세션을 끊습니다.',
      en: "The target can't tell the nodes apart, so the login of one ends the session of the other.",
    },
    source: 'targetcli(8), Configuring iSCSI: ACLs',
    cure: {
      ko: '노드마다 고유한 이니시에이터 이름과 ACL을 지정합니다.',
      en: 'Give each node an initiator name and an ACL of its own.',
    },
    check({ logins }) {
      const named = logins.map(({ initiator }) => ({ subject: nameOf(initiator), machine: initiator }));
      return bySubject(named, ({ subject: name, machines }) => ({
        ko: `${listed(machines)} 노드의 이니시에이터 이름(${name})이 같습니다.`,
        en: `${listed(machines)} have the same initiator name, ${name}.`,
      })).filter(({ subject, machines = [] }) => subject !== '' && machines.length > 1);
    },
  },
  'single-path': {
    reason: {
      ko: '두 번째 경로가 있는데도 네트워크 하나의 장애로 디스크를 잃습니다.',
      en: 'The failure of one network takes the disk away, although a second path exists.',
    },
    source: 'multipath(8), Description',
    cure: {
      ko: '두 포털에 모두 로그인하고 `mpathconf --enable --with_multipathd y` 명령으로 경로를 묶습니다.',
      en: 'Log in to both portals, and join the paths with `mpathconf --enable --with_multipathd y`.',
    },
    check(san) {
      const hasSecond = (login: Login) =>
        storageNetworksOf(san, login) > 1 ||
        san.logins.some((other) => other.target === login.target && pathsOf(san, other) > 1 && hasMultipath(other));
      const isSingle = (login: Login) => {
        const paths = pathsOf(san, login);
        const hasDisks = sessionsOf(login).some(({ disks }) => disks.length > 0);
        return hasDisks && login.server !== login.initiator && (paths > 1 ? !hasMultipath(login) : hasSecond(login));
      };
      const portalsOf = (login: Login) => sessionsOf(login).map(({ portal }) => portal.address);
      const logIn = (login: Login) =>
        [...new Set(san.logins.filter(({ target }) => target === login.target).flatMap(portalsOf))]
          .filter((portal) => !portalsOf(login).includes(portal))
          .map((portal) => on(login.initiator, `iscsiadm -m discovery -t sendtargets -p ${portal} --login`));
      return byTarget(san.logins.filter(isSingle), (target, machines, logins) => ({
        fix: logins.flatMap(logIn),
        ko: `${target} 타깃으로 가는 경로가 두 개인데 ${machines}의 디스크는 한 경로에만 의존합니다.`,
        en: `There are two paths to ${target}, but the disks of ${machines} depend on a single one.`,
      }));
    },
  },
} satisfies Record<string, Rule<San>>;
