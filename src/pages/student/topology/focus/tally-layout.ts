import type { PublicView } from '../../../../engine/view';
import type { Partition } from '../../../shared/state/cluster';
import { type Box, bottomOf, centreOf, clamp, curve, type Point } from '../layout/geometry';
import type { Layout } from '../layout/layout';
import { type VoteSlot, voteSlotsOf } from '../mechanism/vote-slots';
import { partitionsIn } from '../scene/sides';

export type TallyPlace = 'above' | 'below';

/** From a node to its place in the count. */
interface VoteLine {
  readonly node: string;
  readonly route: readonly Point[];
  readonly isCast: boolean;
}

export interface Tally {
  /** The partition's first member. */
  readonly key: string;
  readonly partition: Partition;
  readonly slots: readonly VoteSlot[];
  readonly box: Box;
  readonly voteSize: number;
  readonly lines: readonly VoteLine[];
}

const HEIGHT = 96;
const WIDTH = 104;
const LINE_HEIGHT = 30;
/** The gap between two votes is half their size, as in vote-tally.css. */
const PITCH = 1.5;
const VOTE_SIZE = { small: 15, large: 22 } as const;
const LARGE_FROM = 480;

export function talliesOf(view: PublicView, layout: Layout, place: TallyPlace): Tally[] {
  const nodes = layout.units.filter(({ site }) => site);
  const partitions = partitionsIn(nodes);
  const voteSize = partitions.length > 1 && layout.width < LARGE_FROM ? VOTE_SIZE.small : VOTE_SIZE.large;

  return partitions.flatMap((partition) => {
    const members = nodes.filter((node) => node.partition === partition);
    // A lone partition is the whole cluster, so the nodes outside it are the votes that it lacks.
    const absent = partitions.length === 1 ? nodes.filter((node) => !node.partition) : [];
    const spanned = partitions.length === 1 ? nodes : members;
    const first = spanned[0];
    const last = spanned.at(-1);
    if (!first || !last) return [];

    const middle = clamp((centreOf(first.box) + centreOf(last.box)) / 2, WIDTH / 2, layout.width - WIDTH / 2);
    const edge = place === 'above' ? first.box.top : bottomOf(first.box);
    const end = edge + (place === 'above' ? -LINE_HEIGHT : LINE_HEIGHT);
    const slots = voteSlotsOf(view, partition);

    const ofNodes = slots.flatMap(({ kind }, at) =>
      kind === 'device' || kind === 'missing-device' ? [] : { kind, at },
    );

    // A node that has just died keeps its vote, and its place, until the others notice.
    const areAllCounted = ofNodes.filter(({ kind }) => kind === 'cast').length === spanned.length;
    const lines = (areAllCounted ? spanned : [...members, ...absent]).flatMap((node, index): VoteLine[] => {
      const slot = ofNodes[index];
      if (!slot || slot.kind === 'dropped') return [];

      const from = centreOf(node.box);
      // Missing votes come last, so this line would cross a member's, and the two would be confused.
      if (!areAllCounted && absent.includes(node) && members.some(({ box }) => centreOf(box) > from)) return [];

      const to = middle + (slot.at - (slots.length - 1) / 2) * PITCH * voteSize;
      const bend = (edge + end) / 2;
      const route = curve([from, edge], [from, bend], [to, bend], [to, end]);
      return [{ node: node.key, route, isCast: members.includes(node) }];
    });

    const box = { left: middle - WIDTH / 2, top: place === 'above' ? end - HEIGHT : end, width: WIDTH, height: HEIGHT };
    return { key: members[0]?.key ?? first.key, partition, slots, box, voteSize, lines };
  });
}
