/** What corosync-qdevice takes from corosync's configuration map. */
import type { CorosyncSettings } from '../../world/corosync';
import type { DeviceAlgorithm, HeuristicsSettings, QdeviceSettings } from '../../world/qdevice';

const ALGORITHMS: readonly string[] = ['ffsplit', 'lms', '2nodelms', 'test'];
const PORT = 5403;
/** Part of the device's timeout that its own timers get. */
const SHARE = 0.8;
const HEARTBEAT = { least: 1000, most: 120_000 } as const;
const CONNECT = { least: 1000, most: 120_000 } as const;

/** A configuration that the daemon refuses, in its words. */
export class UnusableDeviceError extends Error {
  override readonly name = 'UnusableDeviceError';
}

const isOn = (text: string | undefined) => text === undefined || ['on', 'yes', '1'].includes(text);

/** Throws UnusableDeviceError. `forced` turns on the algorithm for developers. */
export function deviceSettings(corosync: CorosyncSettings, forced: boolean): QdeviceSettings {
  const { device } = corosync.quorum;
  if (device === null) throw new UnusableDeviceError("Can't read quorum.device.model cmap key.");
  if (device.model !== 'net')
    throw new UnusableDeviceError(`Configured device model ${device.model} is not supported.`);
  const { settings } = device;
  const { tls = 'on', host, algorithm = 'ffsplit' } = settings;
  if (tls !== 'on' && tls !== 'off' && tls !== 'required')
    throw new UnusableDeviceError('quorum.device.net.tls value is not valid.');
  if (host === undefined)
    throw new UnusableDeviceError('Qdevice net daemon address is not defined (quorum.device.net.host)');
  const port = Number(settings.port ?? PORT);
  if (!(port >= 1 && port <= 65535)) throw new UnusableDeviceError('quorum.device.net.port must be in range 1-65535');
  if (corosync.clusterName === '')
    throw new UnusableDeviceError('Cluster name (totem.cluster_name) has to be defined.');
  if (!ALGORITHMS.includes(algorithm)) throw new UnusableDeviceError(`Unknown decision algorithm ${algorithm}`);
  if (algorithm === 'test' && !forced)
    throw new UnusableDeviceError(
      'Test algorithm is not enabled. You can force enable it by passing -S net_test_algorithm_enabled=on to corosync-qdevice command',
    );
  const timeout = device.timeout ?? 10_000;
  const heartbeat = Math.round(Math.min(HEARTBEAT.most, Math.max(HEARTBEAT.least, timeout * SHARE)));
  const connectTimeout = Number(settings.connect_timeout ?? heartbeat);
  if (!(connectTimeout >= CONNECT.least && connectTimeout <= CONNECT.most))
    throw new UnusableDeviceError(`connect_timeout must be valid number in range <${CONNECT.least},${CONNECT.most}>`);
  return {
    clusterName: corosync.clusterName,
    host,
    port,
    algorithm: algorithm as DeviceAlgorithm,
    tieBreaker: tieBreaker(corosync, settings.tie_breaker ?? 'lowest'),
    keepActive: isOn(settings.keep_active_partition_tie_breaker),
    tls,
    timeout,
    syncTimeout: device.syncTimeout ?? 30_000,
    connectTimeout,
    heartbeat,
    heuristics: heuristicsSettings(corosync, timeout, device.syncTimeout ?? 30_000),
  };
}

const HEURISTICS = 'quorum.device.heuristics.';

function heuristicsSettings(
  { entries }: CorosyncSettings,
  timeout: number,
  syncTimeout: number,
): HeuristicsSettings | null {
  const given = new Map(
    entries.flatMap(({ key, value }) => (key.startsWith(HEURISTICS) ? [[key.slice(HEURISTICS.length), value]] : [])),
  );
  const mode = given.get('mode') ?? 'off';
  if (mode === 'off') return null;
  if (mode !== 'on' && mode !== 'sync')
    throw new UnusableDeviceError('quorum.device.heuristics.mode value is not valid.');
  const time = (key: string, usual: number, most: number) => {
    const value = Number(given.get(key) ?? usual);
    if (value >= 1000 && value <= most) return value;
    throw new UnusableDeviceError(`heuristics.${key} must be valid number in range <1000,${most}>`);
  };
  const commands = [...given].flatMap(([key, value]) =>
    /^exec_./.test(key) ? [[key.slice('exec_'.length), value]] : [],
  );
  if (commands.length === 0) return null;
  return {
    mode,
    timeout: time('timeout', timeout / 2, 120_000),
    syncTimeout: time('sync_timeout', syncTimeout / 2, 120_000),
    interval: time('interval', timeout * 3, 3_600_000),
    commands: Object.fromEntries(commands),
  };
}

function tieBreaker({ nodes }: CorosyncSettings, text: string): QdeviceSettings['tieBreaker'] {
  if (text === 'lowest' || text === 'highest') return text;
  if (nodes.some(({ nodeId }) => String(nodeId) === text)) return Number(text);
  throw new UnusableDeviceError('tie_breaker must be lowest|highest|valid_node_id');
}
