/** Rules about what the cluster does when an operation fails. */

import type { Operation } from '../../../pacemaker/scheduler/model/cluster';
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import { isPromotable } from '../../../pacemaker/scheduler/model/tree';
import { setOnOperation } from '../commands';
import { bySubject, listed, type Observation, type Rule } from '../rule';
import { type Configuration, isObserver, monitorsOf, operationOriginOf } from './configuration';

const SOURCE = 'Pacemaker Explained, Resource Operations: Operation Properties';
const TIMEOUT_MS_MIN = 5000;

/** Servers that keep no data of their own, so that a restart is always a safe recovery. */
const STATELESS_SERVER = /^(apache2?|httpd|nginx|haproxy|tomcat)(\.service)?$/;

interface Action extends Operation {
  readonly primitive: Primitive;
  readonly task: string;
}

function actionsOf({ cluster, services }: Configuration): Action[] {
  return services.flatMap((primitive) => {
    const once = ['start', 'stop', ...(isPromotable(primitive) ? ['promote', 'demote'] : [])];
    return [...once.map((task) => ({ task, intervalMs: 0 })), ...monitorsOf(primitive)].map(({ task, intervalMs }) => ({
      ...cluster.operation(primitive, task, intervalMs, null),
      primitive,
      task,
    }));
  });
}

/** The resources that count as stopped or demoted although that failed. */
export const withIgnoredStop = (configuration: Configuration): string[] =>
  actionsOf(configuration).flatMap(({ task, onFail, primitive }) =>
    ['stop', 'demote'].includes(task) && onFail === 'ignore' && !isObserver(primitive) ? primitive.baseId : [],
  );

/** One observation for each place where a setting is written. */
function byOrigin(actions: readonly Action[], name: 'on-fail' | 'timeout' = 'on-fail'): Observation[] {
  const correction = ({ configured, task }: Action) =>
    setOnOperation(configured, name, name === 'timeout' ? '60s' : task === 'stop' ? 'fence' : 'restart');
  const originOf = ({ primitive, configured }: Action) => operationOriginOf(primitive, configured, name);
  const sightings = actions.map((action) => ({ ...action, subject: originOf(action) }));
  return bySubject(sightings, ({ subject, resources }, group) => {
    const tasks = listed(group.map(({ task }) => task));
    const values = group.map(({ onFail, timeoutMs }) => (name === 'on-fail' ? onFail : `${timeoutMs / 1000}s`));
    const setting = `${name}=${listed(values)}${subject === 'op_defaults' ? ' (op_defaults)' : ''}`;
    return {
      fix: subject === 'op_defaults' ? `pcs resource op defaults update ${name}=` : group.map(correction),
      ko: `${listed(resources)} 리소스의 ${tasks} 작업에 ${setting} 설정이 적용됩니다.`,
      en: `${setting} applies to the ${tasks} of ${listed(resources)}.`,
    };
  });
}

const actionsThat = (isWeak: (action: Action) => boolean, name?: 'timeout') => (configuration: Configuration) =>
  byOrigin(actionsOf(configuration).filter(isWeak), name);

/** Without fencing, on-fail=fence stops the resource, but the cause of that is stonith-enabled. */
const givesUp = ({ task, onFail, meta, primitive }: Action) =>
  task === 'monitor' &&
  ['block', 'stop'].includes(onFail) &&
  onFail === meta.get('on-fail')?.toLowerCase() &&
  !isObserver(primitive);

export const RECOVERY_RULES = {
  'failure-ignored': {
    reason: {
      ko: '실패한 작업을 성공으로 취급합니다. 죽은 리소스는 복구되지 않고, 중지에 실패한 리소스는 두 곳에서 실행됩니다.',
      en: "The cluster treats the failure as a success: a dead resource isn't recovered, and one that failed to stop runs twice.",
    },
    source: SOURCE,
    cure: { ko: '`on-fail=ignore` 설정을 지웁니다.', en: 'Remove `on-fail=ignore`.' },
    check(configuration) {
      const actions = actionsOf(configuration).filter(({ primitive }) => !isObserver(primitive));
      // A deep check may be only for information, as long as another monitor of the same role leads to recovery.
      const hasBackup = (action: Action) =>
        actions.some(
          ({ primitive, task, configured, onFail }) =>
            primitive === action.primitive &&
            task === action.task &&
            configured?.role === action.configured?.role &&
            onFail !== 'ignore',
        );
      return byOrigin(actions.filter((action) => action.onFail === 'ignore' && !hasBackup(action)));
    },
  },
  'failure-not-recovered': {
    reason: {
      ko: '장애가 난 리소스가 관리자가 개입할 때까지 멈춰 있습니다.',
      en: 'A failed resource stays down until an administrator steps in.',
    },
    source: SOURCE,
    cure: {
      ko: 'monitor 작업의 `on-fail` 설정을 지워 기본값인 `restart`를 사용합니다.',
      en: "Remove the monitor's `on-fail`, whose default is `restart`.",
    },
    check: actionsThat(givesUp),
  },
  'stop-not-fenced': {
    reason: {
      ko: '중지에 실패한 리소스는 그 노드를 펜싱해야만 다른 곳에서 안전하게 시작할 수 있습니다.',
      en: 'After a failed stop, only fencing the node makes it safe to start the resource elsewhere.',
    },
    source: SOURCE,
    cure: {
      ko: 'stop 작업에 `on-fail=fence`를 사용합니다. 이 값이 기본값입니다.',
      en: 'Give the stop `on-fail=fence`, which is its default.',
    },
    check(configuration) {
      if (!configuration.cluster.options.stonithEnabled) return [];
      const actions = actionsOf(configuration);
      const reported = byOrigin(actions.filter(givesUp)).some(({ subject }) => subject === 'op_defaults');
      const unfenced = actions.filter(
        ({ task, onFail, primitive }) =>
          task === 'stop' && ['block', 'restart', 'migrate'].includes(onFail) && !isObserver(primitive),
      );
      return byOrigin(unfenced).filter(({ subject }) => !reported || subject !== 'op_defaults');
    },
  },
  'needless-fencing': {
    reason: {
      ko: '다시 시작하면 되는 웹 서버의 장애 때문에 정상인 노드와 그 노드의 모든 리소스가 꺼집니다.',
      en: 'A web server that only needs a restart takes down a healthy node, with everything on it.',
    },
    source: SOURCE,
    cure: {
      ko: 'monitor 작업의 `on-fail=fence` 설정을 지웁니다. 이 값은 DLM이나 GFS2 같은 스토리지에 사용합니다.',
      en: "Remove the monitor's `on-fail=fence`. It is meant for storage such as the DLM and GFS2.",
    },
    check: actionsThat(
      ({ task, onFail, primitive }) =>
        task === 'monitor' && onFail === 'fence' && STATELESS_SERVER.test(primitive.agent.type),
    ),
  },
  'short-timeout': {
    reason: {
      ko: '잠깐의 부하에도 작업이 실패하고, 중지가 실패하면 노드가 펜싱됩니다. 5초 미만을 보고합니다.',
      en: 'A moment of load fails the operation, and a failed stop fences the node. Timeouts under 5 s are reported.',
    },
    source: 'Pacemaker Explained, Resource Operations: When Implicit Operations Take a Long Time',
    cure: {
      ko: '`pcs resource describe` 명령이 보여 주는 타임아웃 이상으로 설정합니다.',
      en: 'Use at least the timeouts that `pcs resource describe` shows.',
    },
    check: actionsThat(({ timeoutMs }) => timeoutMs > 0 && timeoutMs < TIMEOUT_MS_MIN, 'timeout'),
  },
} satisfies Record<string, Rule<Configuration>>;
