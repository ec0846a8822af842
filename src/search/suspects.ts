/** Settings that sound clusters have too, but that can decide a race. Only an experiment makes one the cause. */
import { fencingCommand, isNamedLikeHosts, STALE_REPLICA } from '../analysis/causes/replicas';
import { type Cause, on, onEach } from '../analysis/diagnosis/cause';
import { clustersOf } from '../analysis/facts/clusters';
import { namesOf, ofType } from '../analysis/review/cib/configuration';
import { forcefulMethodsOf } from '../analysis/review/cib/fence-coverage';
import { setMeta, whileStopped } from '../analysis/review/commands';
import { joinsAtBoot, type Site, siteOf } from '../analysis/review/machines/site';
import type { World } from '../world/world';
import { type Harm, isOutage } from './harm';
import { needsWaitForAll } from './quorum';
import { changedSettings, type Suspect } from './settings';

type Detector = (site: Site) => Suspect | Suspect[];

const fenceRace: Detector = ({ configuration }) => {
  const [favoured] = configuration.members;
  const device = favoured && forcefulMethodsOf(configuration, favoured)[0]?.devices[0];
  if (!device || configuration.members.length !== 2) return [];
  const delayOf = (id: string) => (id === device.baseId ? `${favoured.name}:15s` : '');
  return {
    ko: '양쪽이 거의 동시에 서로를 펜싱할 수 있습니다. 한쪽에만 충분한 고정 지연을 두어야 살아남을 노드가 정해집니다.',
    en: 'Both sides can fence each other at about the same time. Only a long enough fixed delay for one side decides which survives.',
    fix: configuration.devices
      .map(({ baseId }) => `pcs stonith update ${baseId} pcmk_delay_max= pcmk_delay_base=${delayOf(baseId)}`)
      .join(' && '),
  };
};

const lastingFailures: Detector = () => ({
  ko: '실패 기록이 제때 만료되지 않아, 원인이 사라진 뒤에도 리소스가 그 노드에서 실행되지 못합니다.',
  en: "Failures don't expire in time, so a resource stays barred from a node after the reason has gone.",
  fix: setMeta('rsc_defaults', 'failure-timeout=60s'),
});

const abandonedFencing: Detector = () => ({
  ko: '펜싱이 거듭 실패하면 클러스터는 다음 재검사(cluster-recheck-interval)까지 다시 시도하지 않습니다.',
  en: "After fencing has failed repeatedly, the cluster doesn't try again until its next recheck (cluster-recheck-interval).",
  fix: 'pcs property set cluster-recheck-interval=60s',
});

const stopsWhenFenced: Detector = () => ({
  ko: '자신이 펜싱되었다는 통지를 받은 노드가 재부팅하지 않고 Pacemaker만 중지합니다(fence-reaction=stop).',
  en: 'A node that hears of its own fencing only stops Pacemaker, and does not reboot (fence-reaction=stop).',
  fix: 'pcs property set fence-reaction=panic',
});

const staysOut: Detector = ({ members }) => {
  if (members.every(joinsAtBoot)) return [];
  return {
    ko: '부팅할 때 클러스터가 시작되지 않아, 재시작한 노드가 돌아오지 않습니다.',
    en: "The cluster doesn't start at boot, so a node that has restarted stays out of it.",
    fix: 'pcs cluster enable --all',
  };
};

const slowLastMan: Detector = ({ members: [machine] }) => {
  const quorum = machine?.corosync?.settings.quorum;
  if (!quorum?.lastManStanding) return [];
  const seconds = quorum.lastManStandingWindow / 1000;
  return {
    ko: `last_man_standing은 노드를 잃고 ${seconds}초가 지나야 쿼럼을 낮춥니다.`,
    en: `last_man_standing lowers the quorum only ${seconds} s after a node is lost.`,
    // Going from two nodes to one also needs auto_tie_breaker.
    fix: whileStopped('pcs quorum update auto_tie_breaker=1 last_man_standing_window=1000'),
  };
};

const waitsForAll: Detector = ({ members: [machine] }) => {
  const quorum = machine?.corosync?.settings.quorum;
  if (!quorum?.waitForAll || needsWaitForAll(quorum)) return [];
  return {
    ko: 'wait_for_all 때문에, 다시 시작한 노드는 표가 충분해도 모든 노드를 볼 때까지 쿼럼을 얻지 못합니다.',
    en: 'With wait_for_all, a node that has restarted gets no quorum until it has seen every node, even with enough votes.',
    fix: whileStopped('pcs quorum update wait_for_all=0'),
  };
};

const sbdTimes: Detector = ({ members: [machine] }) => {
  if (!machine?.sbd) return [];
  const { disks, watchdogMs } = machine.sbd;
  const seconds = Math.ceil(watchdogMs / 1000);
  const devices = disks.map((disk) => `-d ${disk}`).join(' ');
  return [
    {
      ko: `워치독(${seconds}초)이 노드를 리셋하기 전에 펜싱이 끝난 것으로 간주될 수 있습니다.`,
      en: `Fencing can count as done before the watchdog (${seconds} s) has reset the node.`,
      fix: devices
        ? `pcs property set stonith-timeout=${3 * seconds + 60} && ${whileStopped(`sbd ${devices} -1 ${seconds} -4 ${2 * seconds} create`)}`
        : `pcs property set stonith-watchdog-timeout=${3 * seconds}`,
    },
    {
      ko: '리셋된 노드가 자신의 펜싱이 끝나기 전에 클러스터로 돌아옵니다(SBD_DELAY_START).',
      en: 'A node that was reset returns to the cluster before its fencing is over (SBD_DELAY_START).',
      prepare:
        "sed -i 's/^SBD_DELAY_START=.*/SBD_DELAY_START=yes/' $(ls /etc/sysconfig/sbd /etc/default/sbd 2> /dev/null)",
      fix: 'pcs cluster stop --all && pcs cluster start --all --wait=300',
    },
  ];
};

const staleReplica: Detector = (site) => {
  if (ofType(site.configuration, 'drbd').length === 0 || !isNamedLikeHosts(site)) return [];

  // `prepare` is the whole cure, so `fix` only checks that DRBD still answers.
  return { ...STALE_REPLICA, prepare: fencingCommand(site.members), fix: 'drbdadm status' };
};

const MUTUAL_FENCING: Cause = {
  kind: 'timing',
  text: {
    ko: 'two_node에서는 두 노드 모두 혼자서 쿼럼을 유지하므로 서로를 펜싱할 수 있습니다.',
    en: 'With two_node, each node keeps quorum alone, so both can fence the other.',
  },
  cure: { ko: '쿼럼 장치나 세 번째 노드를 추가합니다.', en: 'Add a quorum device or a third node.' },
};

/** In the order in which to try them. A repeated cure is tried only once, so listing `fenceRace` early moves it up. */
export function timingSuspects(world: World, harm: Harm): Cause[] {
  const detectors = isOutage(harm)
    ? [
        ...(harm.kind === 'no-node-left' ? [fenceRace] : []),
        changedSettings,
        slowLastMan,
        waitsForAll,
        sbdTimes,
        fenceRace,
        lastingFailures,
        abandonedFencing,
        stopsWhenFenced,
        staysOut,
      ]
    : [staleReplica, sbdTimes, changedSettings, stopsWhenFenced, fenceRace];
  return clustersOf(world).flatMap((cluster) => {
    const site = siteOf(world, cluster);
    const causes: Cause[] = detectors
      .flatMap((detect) => detect(site))
      .map(({ prepare, fix, ko, en }) => ({
        kind: 'timing' as const,
        text: { ko, en },
        commands: [...(prepare ? onEach(namesOf(site.members), prepare) : []), on(cluster.machine, fix)],
      }));
    const isMutual = harm.kind === 'no-node-left' && site.members[0]?.corosync?.quorum.twoNode;
    return isMutual ? [...causes, MUTUAL_FENCING] : causes;
  });
}
