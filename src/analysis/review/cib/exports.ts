/** Rules about the NFS exports that the cluster manages. */
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import type { Observation, Rule } from '../rule';
import { type Configuration, ofType, parameterOf } from './configuration';

const SOURCE = 'exports(5), General Options';

type Export = ReturnType<typeof exportOf>;

function exportOf(configuration: Configuration, primitive: Primitive) {
  const options = (parameterOf(configuration, primitive, 'options') ?? '').split(',');
  return {
    id: primitive.baseId,
    client: parameterOf(configuration, primitive, 'clientspec') ?? '',
    options,
    /** Whether an option is given, and not taken back by its opposite later. */
    has: (option: string, opposite: string) => options.lastIndexOf(option) > options.lastIndexOf(opposite),
  };
}

const eachExport =
  (isWeak: (entry: Export) => boolean, text: (entry: Export) => Observation) => (configuration: Configuration) =>
    ofType(configuration, 'exportfs')
      .map((primitive) => exportOf(configuration, primitive))
      .filter(isWeak)
      .map((entry) => ({ subject: entry.id, resources: [entry.id], ...text(entry) }));

export const EXPORT_RULES = {
  'open-export': {
    reason: {
      ko: '서버에 닿는 모든 머신의 root가 데이터를 바꾸거나 지울 수 있습니다.',
      en: 'Root on any machine that reaches the server can change or delete the data.',
    },
    source: 'ocf_heartbeat_exportfs(7), clientspec and options',
    cure: {
      ko: '`clientspec`을 클라이언트의 네트워크로 좁히거나 `no_root_squash`를 지웁니다.',
      en: "Narrow `clientspec` to the clients' network, or remove `no_root_squash`.",
    },
    check: eachExport(
      ({ client, has, options }) =>
        /^(\*|.*\/0(\.0\.0\.0)?)$/.test(client) &&
        has('rw', 'ro') &&
        has('no_root_squash', 'root_squash') &&
        !has('all_squash', 'no_all_squash') &&
        !options.some((option) => /^sec=(krb5[ip]?:?)+$/.test(option)),
      ({ id, client }) => ({
        ko: `${id} 리소스가 모든 호스트(${client})에 rw,no_root_squash 옵션으로 내보냅니다.`,
        en: `${id} exports to every host (${client}) with rw and no_root_squash.`,
      }),
    ),
  },
  'async-export': {
    reason: {
      ko: '서버가 디스크에 쓰기 전에 쓰기를 확인해 주므로, 노드가 멈추면 확인된 데이터가 사라집니다.',
      en: 'The server confirms writes before they are on the disk, so a crash of the node loses confirmed data.',
    },
    source: SOURCE,
    cure: { ko: '`async` 대신 `sync`를 사용합니다.', en: 'Use `sync` instead of `async`.' },
    check: eachExport(
      ({ has }) => has('rw', 'ro') && has('async', 'sync'),
      ({ id, options }) => ({
        fix: `pcs resource update ${id} options=${options.join().replace('async', 'sync')}`,
        ko: `${id} 리소스가 async 옵션으로 내보냅니다.`,
        en: `${id} exports with async.`,
      }),
    ),
  },
  'export-lacks-rw': {
    reason: {
      ko: '`rw`가 없는 내보내기는 읽기 전용이어서 클라이언트의 모든 쓰기가 실패합니다.',
      en: "An export without `rw` is read-only, so all of its clients' writes fail.",
    },
    source: SOURCE,
    cure: {
      ko: '`options`에 `rw`를 추가합니다. 읽기 전용이 의도라면 `ro`를 적습니다.',
      en: 'Add `rw` to `options`, or `ro` if that is meant.',
    },
    check: eachExport(
      ({ options }) =>
        options.some((option) => /^(a?sync|(no_)?wdelay)$/.test(option)) &&
        !options.some((option) => /^r[ow]$/.test(option)),
      ({ id, options }) => ({
        fix: `pcs resource update ${id} options=rw,${options.join()}`,
        ko: `${id} 리소스에 쓰기용 옵션(${options.join()})은 있지만 rw가 없어 읽기 전용입니다.`,
        en: `${id} has options for writing (${options.join()}) but no rw, so it is read-only.`,
      }),
    ),
  },
} satisfies Record<string, Rule<Configuration>>;
