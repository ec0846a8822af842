import { exists, readFileIfThere } from '../../machine/files';
import { hashText } from '../../network/addresses';
import { liveCib } from '../../pacemaker/cib/live';
import { grantedTickets } from '../../pacemaker/cib/tickets';
import type { Machine } from '../../world/machine';
import { descendant } from '../../xml/walk';

/** A machine's part in what spans several clusters. */
export interface SiteFacts {
  /** The text of /etc/booth/booth.conf. */
  readonly boothConf: string;
  /** A digest of it and of booth.key: the same on all members. */
  readonly boothFiles: string;
  /** The address that boothd runs under here; empty where it doesn't. */
  readonly booth: string;
  /** The running boothd has read another key, or other tickets, than the files have now. */
  readonly boothStale: boolean;
  /** Tickets that its cluster is granted. */
  readonly tickets: readonly string[];
  /** The ticket that each resource depends on. */
  readonly needs: Readonly<Record<string, string>>;
  /** `PRIMARY` or `RECOVERY`, as `pcs dr` has it; else empty. */
  readonly role: string;
}

export function siteFacts(machine: Machine): SiteFacts {
  const text = (path: string) => (exists(machine, path) && readFileIfThere(machine, path)) || '';
  const boothConf = text('/etc/booth/booth.conf');
  const key = text('/etc/booth/booth.key');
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
    tickets: grantedTickets(machine),
    needs: Object.fromEntries(
      constraints.flatMap(({ attributes: { rsc, ticket } }) => (rsc && ticket ? [[rsc, ticket]] : [])),
    ),
    role: /"role": "(\w+)"/.exec(text('/var/lib/pcsd/disaster-recovery'))?.[1] ?? '',
  };
}
