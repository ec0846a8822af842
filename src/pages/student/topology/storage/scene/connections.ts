import type { PublicView } from '../../../../../engine/view';
import type { Flow, SessionView } from '../../../../../views/storage/storage-view';
import { networkOfAddress } from '../../scene/networks';
import { lacksAcl } from '../../statements/storage';

/** One wire: a machine's sessions with one server over one network. */
export interface Connection {
  /** That of its first session. */
  readonly id: string;
  readonly machine: string;
  /** The key of the array, or the name of the node, that it leads to. */
  readonly to: string;
  /** Null for disk images. */
  readonly network: string | null;
  /** `refused`: a discovery or login would be turned down. `unknown`: a drill doesn't tell. */
  readonly state: SessionView['state'] | 'refused' | 'unknown';
  /** An iSCSI session is up, so what fails does so at its disk, and not on the wire. */
  readonly isLoggedIn?: boolean;
  /** The others wait for the locks of its machine, which they have lost. */
  readonly isAwaited?: boolean;
  /** For each disk that the machine has a device for. */
  readonly flows: ReadonlyMap<string, Flow>;
}

/** Where one line stands for several, the first of these that any of them has decides its look. */
const FLOWS: readonly Flow[] = ['refused', 'locked', 'writes', 'queued', 'failed'];
const STATES: readonly SessionView['state'][] = ['up', 'waiting', 'failed'];

export const strongestFlow = (flows: readonly Flow[]): Flow => FLOWS.find((flow) => flows.includes(flow)) ?? 'idle';

export const unknownConnection = (machine: string, to: string): Connection => ({
  id: `${machine} ${to}`,
  machine,
  to,
  network: null,
  state: 'unknown',
  flows: new Map(),
});

/** It had a session, which has stopped working. */
export const isBroken = ({ state }: Connection): boolean => state === 'waiting' || state === 'failed';

const loginRefusals = ({ refusals }: PublicView) =>
  refusals.filter(({ attempt }) => attempt === 'iscsi-login' || attempt === 'iscsi-discovery');

/** A refused discovery leaves no node record, but its way is drawn all the same. */
function refusedDiscoveries(view: PublicView): SessionView[] {
  return loginRefusals(view).flatMap(({ id, attempt, from, target, stop }) => {
    if (attempt !== 'iscsi-discovery' || view.storage.sessions.some(({ machine }) => machine === from)) return [];

    const server = stop.machine === from ? '' : (stop.machine ?? '');
    return { id, machine: from, server, iscsi: { target: '', portal: target }, state: 'known' };
  });
}

export function connectionsOf(view: PublicView, endOf: (session: SessionView) => string): Connection[] {
  const { sessions, layers } = view.storage;
  const routed = [...sessions, ...refusedDiscoveries(view)].map((session) => ({
    session,
    to: endOf(session),
    network: session.iscsi ? networkOfAddress(view, session.iscsi.portal) : null,
  }));
  const groups = Map.groupBy(routed, ({ session, to, network }) => JSON.stringify([session.machine, to, network]));

  return [...groups.values()].map((group) => {
    const [{ session, to, network }] = group;
    const { machine } = session;
    const devices = layers.filter((layer) => group.some((each) => each.session.id === layer.session));
    const flows = [...Map.groupBy(devices, ({ disks }) => disks[0] ?? '')].map(
      ([disk, own]) => [disk, strongestFlow(own.map(({ flow = 'idle' }) => flow))] as const,
    );

    const state = STATES.find((each) => group.some((path) => path.session.state === each));
    const hasBeenRefused = loginRefusals(view).some(({ from }) => from === machine);
    const isRefused = flows.length === 0 && state !== 'up' && (hasBeenRefused || lacksAcl(view, session));
    const { id } = group.find((path) => path.session.state === state)?.session ?? session;
    const isAwaited = view.storage.locks.some(({ holder, file }) => holder === machine && !file);
    return {
      id,
      machine,
      to,
      network,
      state: isRefused ? 'refused' : (state ?? 'known'),
      isLoggedIn: state === 'up' && session.iscsi !== undefined,
      isAwaited,
      flows: new Map(flows),
    };
  });
}
