/** A primitive's turn. */

import type { Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import { INFINITY } from '../model/score';
import { isPromotable } from '../model/tree';
import { type Board, NOWHERE, roleLimit, type Settle } from './board';
import { fitToCapacity } from './capacity';
import { following } from './follow';
import { chooseNode } from './node-choice';
import type { Assignment } from './placement';
import { source } from './terms';
import { wishesAround, withWishes } from './wishes';

export function placePrimitive(board: Board, primitive: Primitive, favourite: Node | null, settle: Settle): void {
  for (const link of board.links.primaries.of(primitive)) {
    settle(link.primary);
    const sheet = following(board, board.sheet(primitive), link, primitive);
    const mayYield = link.dependentRole === Role.Promoted || (link.score < 0 && link.score > -INFINITY);
    if (!mayYield || board.hasOpenNode(sheet)) board.write(primitive, sheet);
  }
  let sheet = withWishes(board, board.sheet(primitive), wishesAround(board, primitive, 'dependents', new Set()), {
    drops: 'any',
  });
  if (roleLimit(primitive) === Role.Stopped)
    sheet = sheet.admit(
      source(primitive.targetRole === Role.Stopped ? 'target-role' : 'failed-operation'),
      () => -INFINITY,
    );
  board.write(primitive, sheet);
  board.moments.push({ kind: 'scores', turn: primitive, sheets: [[primitive, sheet]] });
  board.assign(primitive, decide(board, primitive, favourite));
}

function decide(board: Board, primitive: Primitive, favourite: Node | null): Assignment {
  const { activeOn, role } = primitive.status;
  if (board.isLeftAlone(primitive)) return activeOn[0] ? { node: activeOn[0], role } : NOWHERE;
  if (board.cluster.options.stopAllResources) return NOWHERE;
  const roomiest = fitToCapacity(board, primitive);
  const node = chooseNode(board, primitive, favourite ?? roomiest);
  if (!node) return NOWHERE;
  return { node, role: isPromotable(primitive) ? Role.Unpromoted : Role.Started };
}
