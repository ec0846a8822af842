/** The lines that `crm_simulate` prints for `--show-scores` and `--show-utilization`. */

import { GLIB_HASH, hashOrder } from '../../hash-order';
import type { Release } from '../../release/types';
import type { Node, Primitive, Resource } from '../model/resource';
import { scoreText } from '../model/score';
import type { ScoreSheet } from './score-sheet';

/** A placement event that appears in the score and utilization report. */
export type PlacementEvent =
  | { readonly kind: 'scores'; readonly turn: Resource; readonly sheets: readonly (readonly [Resource, ScoreSheet])[] }
  | { readonly kind: 'assignment'; readonly resource: Primitive; readonly node: Node }
  | { readonly kind: 'promotion'; readonly instance: Resource; readonly node: Node | null; readonly score: number };

const amounts = (values: ReadonlyMap<string, number>): string =>
  hashOrder([...values.keys()], (name) => name, GLIB_HASH)
    .map((name) => ` ${name}=${values.get(name)}`)
    .join('');

export const capacityLine = (
  when: 'Original' | 'Remaining',
  node: Node,
  capacity: ReadonlyMap<string, number>,
): string => `${when}: ${node.name} capacity:${amounts(capacity)}`;

export function eventLines(event: PlacementEvent, { display }: Release): string[] {
  switch (event.kind) {
    case 'scores':
      return event.sheets.flatMap(([resource, sheet]) =>
        (resource.orphan ? [] : sheet.candidates).map(
          (node) =>
            `${display.scorePrefixes[event.turn.kind]}: ${resource.id} allocation score on ${node.name}: ${scoreText(sheet.scoreOn(node))}`,
        ),
      );
    case 'promotion': {
      const score = scoreText(event.score);
      const where = event.node ? `on ${event.node.name}: ${score}` : display.inactivePromotion(score);
      return [`${event.instance.id} promotion score ${where}`];
    }
    case 'assignment': {
      const { resource, node } = event;
      return [
        `${display.scorePrefixes.utilization}: ${resource.id} utilization on ${node.name}:${amounts(resource.utilization)}`,
      ];
    }
  }
}
