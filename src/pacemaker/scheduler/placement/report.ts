/** The lines that `crm_simulate` prints for `--show-scores` and `--show-utilization`. */

import type { Node, Primitive, Resource } from '../model/resource';
import { scoreText } from '../model/score';
import { hashOrder } from '../values/hash-order';
import type { ScoreSheet } from './score-sheet';

/** A placement event that appears in the score and utilization report. */
export type PlacementEvent =
  | { readonly kind: 'scores'; readonly turn: Resource; readonly sheets: readonly (readonly [Resource, ScoreSheet])[] }
  | { readonly kind: 'assignment'; readonly resource: Primitive; readonly node: Node }
  | { readonly kind: 'promotion'; readonly instance: Resource; readonly node: Node | null; readonly score: number };

const PREFIXES: Record<Resource['kind'], string> = {
  primitive: 'pcmk__primitive_assign',
  group: 'pcmk__group_assign',
  clone: 'pcmk__clone_allocate',
  bundle: 'pcmk__bundle_allocate',
};

const amounts = (values: ReadonlyMap<string, number>): string =>
  hashOrder([...values.keys()])
    .reverse()
    .map((name) => ` ${name}=${values.get(name)}`)
    .join('');

export const capacityLine = (
  when: 'Original' | 'Remaining',
  node: Node,
  capacity: ReadonlyMap<string, number>,
): string => `${when}: ${node.name} capacity:${amounts(capacity)}`;

export function eventLines(event: PlacementEvent): string[] {
  switch (event.kind) {
    case 'scores':
      return event.sheets.flatMap(([resource, sheet]) =>
        (resource.orphan ? [] : sheet.candidates).map(
          (node) =>
            `${PREFIXES[event.turn.kind]}: ${resource.id} allocation score on ${node.name}: ${scoreText(sheet.scoreOn(node))}`,
        ),
      );
    case 'promotion':
      return [`${event.instance.id} promotion score on ${event.node?.name ?? 'none'}: ${scoreText(event.score)}`];
    case 'assignment': {
      const { resource, node } = event;
      return [`pcmk__finalize_assignment: ${resource.id} utilization on ${node.name}:${amounts(resource.utilization)}`];
    }
  }
}
