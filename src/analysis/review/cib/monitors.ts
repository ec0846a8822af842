/** Rules about whether a failure is noticed. */
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import { Role } from '../../../pacemaker/scheduler/model/role';
import { isPromotable } from '../../../pacemaker/scheduler/model/tree';
import { setOnOperation } from '../commands';
import { about, type Rule } from '../rule';
import { type Configuration, isDisabled, isObserver, monitorsOf } from './configuration';

const INTERVAL_MS_MAX = 300_000;

/** Devices with nothing to log in to. sbd watches its disks itself. */
const NEEDS_NO_MONITOR = /sbd|watchdog|kdump|heuristics/;

/** `pcs resource unmanage --monitor` also disables the monitors, which is one cause. */
const watched = ({ services }: Configuration) => services.filter(({ unmanaged }) => unmanaged !== 'is-managed');

/** The monitors of each role that a resource can have. One without a role watches the unpromoted instances. */
function monitorsByRole(primitive: Primitive) {
  const monitors = monitorsOf(primitive);
  const others = monitors.filter(({ role }) => role !== Role.Promoted);
  if (!isPromotable(primitive)) return [{ role: 'Started', monitors: others }];
  return [
    { role: 'Promoted', monitors: monitors.filter(({ role }) => role === Role.Promoted) },
    { role: 'Unpromoted', monitors: others },
  ];
}

const isUnmonitored = (primitive: Primitive) =>
  monitorsByRole(primitive).every(({ monitors }) => monitors.length === 0);

function missingMonitor({ baseId: id, operations }: Primitive) {
  const disabled = operations.filter(
    ({ task, intervalMs, enabled }) => task === 'monitor' && intervalMs > 0 && !enabled,
  );
  return disabled.length > 0
    ? {
        fix: disabled.map((monitor) => setOnOperation(monitor, 'enabled', 'true')),
        ko: `${id} 리소스의 monitor 작업이 꺼져 있습니다(enabled=false).`,
        en: `The monitor of ${id} is disabled (enabled=false).`,
      }
    : {
        fix: `pcs resource update ${id} op monitor interval=30s`,
        ko: `${id} 리소스에 반복 실행되는 monitor 작업이 없습니다.`,
        en: `${id} has no recurring monitor.`,
      };
}

export const MONITOR_RULES = {
  'no-monitor': {
    reason: {
      ko: '클러스터는 반복 monitor 작업으로만 장애를 알아챕니다.',
      en: 'The cluster notices a failure only through a recurring monitor.',
    },
    source: 'Pacemaker Explained, Resource Operations: Monitoring Resources for Failure',
    cure: {
      ko: '꺼진 monitor 작업은 `pcs resource manage ID --monitor` 명령으로 켭니다. 작업이 없으면 `pcs resource op add ID monitor interval=30s` 명령으로 추가합니다.',
      en: 'Enable a disabled monitor with `pcs resource manage ID --monitor`. If there is none, use `pcs resource op add ID monitor interval=30s`.',
    },
    check: (configuration) =>
      [
        ...watched(configuration),
        ...configuration.devices.filter((each) => !isDisabled(each) && !NEEDS_NO_MONITOR.test(each.agent.type)),
      ]
        .filter(isUnmonitored)
        .map((each) => ({ ...about(each), ...missingMonitor(each) })),
  },
  'role-not-monitored': {
    reason: {
      ko: '승격 가능한 클론의 monitor 작업은 한 역할만 감시합니다.',
      en: 'A monitor of a promotable clone watches only one role.',
    },
    source: 'Pacemaker Explained, Monitoring Promotable Clone Resources',
    cure: {
      ko: '`role=Promoted`와 `role=Unpromoted`에 간격이 서로 다른 monitor 작업을 하나씩 둡니다.',
      en: 'Give `role=Promoted` and `role=Unpromoted` a monitor each, with different intervals.',
    },
    check: (configuration) =>
      watched(configuration).flatMap((each) => {
        const { role } = monitorsByRole(each).find(({ monitors }) => monitors.length === 0) ?? {};
        if (role === undefined || isUnmonitored(each)) return [];
        return {
          ...about(each),
          fix: `pcs resource op add ${each.baseId} monitor interval=29s role=${role}`,
          ko: `${each.baseId} 리소스에 ${role} 역할의 monitor 작업이 없습니다.`,
          en: `${each.baseId} has no monitor for the role ${role}.`,
        };
      }),
  },
  'rare-monitor': {
    reason: {
      ko: '장애가 난 서비스는 다음 monitor 작업까지 멈춰 있습니다. 5분을 넘는 간격을 보고합니다.',
      en: 'A failed service stays down until its next monitor. Intervals over 5 minutes are reported.',
    },
    source: 'Pacemaker Explained, Resource Operations: Multiple Monitor Operations',
    cure: {
      ko: '간격이 1분 이하인 monitor 작업을 둡니다.',
      en: 'Add a monitor with an interval of a minute or less.',
    },
    check: (configuration) =>
      watched(configuration).flatMap((each) => {
        const rare = monitorsByRole(each)
          .flatMap(({ monitors }) => monitors.toSorted((a, b) => a.intervalMs - b.intervalMs).slice(0, 1))
          .filter(({ intervalMs }) => intervalMs > INTERVAL_MS_MAX);
        if (rare.length === 0 || isObserver(each)) return [];
        const longest = Math.max(...rare.map(({ intervalMs }) => intervalMs));
        return {
          ...about(each),
          // The monitors of two roles must differ in their intervals.
          fix: rare.map((monitor) =>
            setOnOperation(monitor, 'interval', monitor.role === Role.Promoted ? '29s' : '30s'),
          ),
          ko: `${each.baseId} 리소스의 monitor 작업이 ${longest / 1000}초마다 한 번만 실행됩니다.`,
          en: `${each.baseId} is monitored only every ${longest / 1000} s.`,
        };
      }),
  },
} satisfies Record<string, Rule<Configuration>>;
