import { exists } from '../../machine/files';
import type { Machine } from '../../world/machine';
import { serversOn } from '../sql/server';
import { readControl } from './control';
import { DEBIAN_CLUSTER } from './paths';
import type { Postmaster } from './postmaster';
import { rankStandbys } from './standby-names';
import { historyOf } from './timelines';

/** One copy of a database cluster, as an observer sees it. */
export interface Copy {
  readonly datadir: string;
  readonly system: string;
  readonly role: 'primary' | 'standby';
  readonly isRunning: boolean;
  readonly timeline: number;
  readonly position: number;
  /** Where the earlier timelines ended. */
  readonly forks: readonly number[];
  /** The machine that it streams from. */
  readonly upstream?: string;
  readonly standbys: readonly { name: string; machine: string; isSync: boolean }[];
}

const USUAL_DIRECTORIES = ['/var/lib/pgsql/data', DEBIAN_CLUSTER.datadir];

/** The data directories of a machine's running servers, and stopped ones in the usual places. */
export function copiesOn(machine: Machine): Copy[] {
  const servers = serversOn<Postmaster>(machine, 'postgres');
  return [...new Set([...servers.map(({ datadir }) => datadir), ...USUAL_DIRECTORIES])].flatMap((datadir) => {
    const control = readControl(machine, datadir);
    if (!control) return [];
    const { system, timeline, position } = control;
    const server = servers.find((each) => each.datadir === datadir);
    // The pgsql agent writes standby.signal even for an old primary that it then refuses to start.
    const isCopy = control.state.endsWith('recovery') || exists(machine, `${datadir}/backup_label`);
    const isStandby = server ? server.isStandby : isCopy && exists(machine, `${datadir}/standby.signal`);
    const { receiver, senders = [], settings } = server ?? {};
    const isStreaming = receiver && !receiver.silentSince && (receiver.target ?? timeline) === timeline;
    return {
      datadir,
      system,
      role: isStandby ? 'standby' : 'primary',
      isRunning: !!server,
      timeline,
      position,
      forks: historyOf({ machine, root: datadir }, timeline)
        .slice(0, -1)
        .map(({ end }) => end),
      ...(isStreaming && { upstream: receiver.link.machine }),
      standbys: rankStandbys((!isStandby && settings?.synchronous_standby_names) || '', senders).map(
        ({ name, link, isSync }) => ({ name, machine: link.from, isSync }),
      ),
    };
  });
}
