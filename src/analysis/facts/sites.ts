import { exists, readFileIfThere } from '../../machine/files';
import { hashText } from '../../network/addresses';
import { liveCib } from '../../pacemaker/cib/live';
import { grantedTickets } from '../../pacemaker/cib/tickets';
import type { Machine } from '../../world/machine';
import { descendant } from '../../xml/walk';

/** A machine's multi-site state: booth and disaster recovery. */
export interface SiteFacts {
  /** The text of /etc/booth/booth.conf. */
  readonly boothConf: string;
  /** A digest of booth.conf and booth.key, which must be equal on all members. */
  readonly boothFiles: string;
  /** The address of this machine's boothd; empty if it isn't running. */
  readonly booth: string;
  /** The key or the tickets' names in the files have changed since boothd read them. */
  readonly boothStale: boolean;
  /** The tickets of the running boothd, with their times in seconds. */
  readonly boothTickets: readonly { readonly name: string; readonly expire: number; readonly timeout: number }[];
  /** The tickets granted to this machine's cluster. */
  readonly tickets: readonly string[];
  /** The ticket that each resource depends on. Constraints with sets are left out. */
  readonly needs: Readonly<Record<string, string>>;
  /** The `pcs dr` role, `PRIMARY` or `RECOVERY`; empty if there is none. */
  readonly role: string;
}

const textOf = (machine: Machine, path: string) => (exists(machine, path) && readFileIfThere(machine, path)) || '';

export const siteRoleOf = (machine: Machine): SiteFacts['role'] =>
  /"role": "(\w+)"/.exec(textOf(machine, '/var/lib/pcsd/disaster-recovery'))?.[1] ?? '';

export function siteFacts(machine: Machine): SiteFacts {
  const boothConf = textOf(machine, '/etc/booth/booth.conf');
  const key = textOf(machine, '/etc/booth/booth.key');
  const [daemon] = machine.booth ?? [];
  const tickets = [...boothConf.matchAll(/^\s*ticket\s*=\s*"?([a-z\d-]+)/gim)].map(([, name]) => name);
  const cib = liveCib(machine);
  const constraints = (cib && descendant(cib, 'configuration', 'constraints'))?.children ?? [];
  return {
    boothConf,
    boothFiles: boothConf && `${hashText(boothConf + key)}`,
    booth: daemon?.address ?? '',
    boothStale:
      daemon !== undefined &&
      (daemon.config.key !== (key ? hashText(key.trim()) : 0) ||
        `${daemon.config.tickets.map(({ name }) => name)}` !== `${tickets}`),
    boothTickets: (daemon?.config.tickets ?? []).map(({ name, expire, timeout }) => ({
      name,
      expire: expire / 1000,
      timeout: timeout / 1000,
    })),
    tickets: grantedTickets(machine),
    needs: Object.fromEntries(
      constraints.flatMap(({ attributes: { rsc, ticket } }) => (rsc && ticket ? [[rsc, ticket]] : [])),
    ),
    role: siteRoleOf(machine),
  };
}
