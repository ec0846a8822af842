import type { PublicView } from '../../../../engine/view';
import type { BallotView } from '../../../../views/voting-view';

/** A ticket as it concerns one site. */
export interface SiteTicket {
  readonly name: string;
  readonly isGranted: boolean;
  /** Absent if booth doesn't manage it, or if the attempt withholds the votes. */
  readonly ballot?: BallotView;
}

/** The tickets that a cluster knows, and those that booth votes on while the cluster is down. */
export function ticketsAt({ sites, mechanism }: PublicView, site: string): SiteTicket[] {
  const known = sites.find((each) => each.site === site)?.tickets ?? [];
  const ballots = mechanism.voting?.booth?.ballots.filter((each) => each.site === site) ?? [];
  const names = new Set([...ballots.map(({ ticket }) => ticket), ...known.map(({ name }) => name)]);

  return [...names].map((name) => ({
    name,
    isGranted: known.some((each) => each.name === name && each.isGranted),
    ballot: ballots.find(({ ticket }) => ticket === name),
  }));
}
