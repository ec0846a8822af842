/** The placement steps of a primitive: applying its colocations and choosing its node. */

import type { Primitive } from '../../model/resource';
import { Role } from '../../model/role';
import { INFINITY } from '../../model/score';
import { currentNodeOf, isPromotable } from '../../model/tree';
import { type Board, NOWHERE, roleLimit } from '../board';
import { fitToCapacity } from '../capacity';
import { applyColocation, concernsRole, isAboutRoleOfClone } from '../follow';
import type { Link } from '../links';
import { chooseNode } from '../node-choice';
import { type Source, source } from '../terms';
import { collectPreferences, withPreferences } from '../wishes';
import { type Prerequisites, reportScores, type Step } from './step';

/**
 * Whether a colocation is ignored if it would leave the resource without a node. This holds for colocations of its
 * promoted role, and for optional ones with the primary's role.
 */
const isDroppable = (link: Link, primitive: Primitive): boolean =>
  (concernsRole(link, primitive) && link.dependentRole === Role.Promoted) ||
  (isAboutRoleOfClone(link) && Math.abs(link.score) < INFINITY);

const isMandatory = ({ score }: Link): boolean => Math.abs(score) >= INFINITY;

/** In each round, the primitive follows its primaries and then takes on its dependents' preferences. */
function* applyColocations(board: Board, primitive: Primitive): Prerequisites {
  const rounds = board.rules.mandatoryFirst ? [isMandatory, (link: Link) => !isMandatory(link)] : [() => true];
  for (const isDue of rounds) {
    for (const link of board.links.primaries.of(primitive).filter(isDue)) {
      yield link.primary;
      const sheet = applyColocation(board, board.sheet(primitive), link, primitive);
      if (!isDroppable(link, primitive) || board.hasOpenNode(sheet)) board.write(primitive, sheet);
    }
    const preferences = collectPreferences(board, primitive, 'dependents').filter(({ link }) => isDue(link));
    board.write(primitive, withPreferences(board, board.sheet(primitive), preferences, { drops: 'any' }));
  }
}

/** The source of a primitive's role limit: target-role or a failed operation. */
export const limitSource = ({ targetRole }: Primitive): Source =>
  source(targetRole === null ? 'failed-operation' : 'target-role');

function banIfStopped(board: Board, primitive: Primitive): void {
  if (roleLimit(primitive) !== Role.Stopped) return;
  board.write(
    primitive,
    board.sheet(primitive).admit(limitSource(primitive), () => -INFINITY),
  );
}

/** The target of a remote connection's partial migration, which is preferred so that the migration can finish. */
const arrivalOf = ({ remoteNode, status }: Primitive) => remoteNode && status.partialMigration?.target;

function assignNode(board: Board, primitive: Primitive): void {
  if (board.isLeftAlone(primitive)) {
    const node = currentNodeOf(primitive);
    board.assign(primitive, node ? { node, role: primitive.status.role } : NOWHERE);
    return;
  }
  const roomiest = fitToCapacity(board, primitive);
  const node = board.cluster.options.stopAllResources
    ? null
    : chooseNode(board, primitive, board.claims.get(primitive) ?? arrivalOf(primitive) ?? roomiest);
  board.assign(primitive, node ? { node, role: isPromotable(primitive) ? Role.Unpromoted : Role.Started } : NOWHERE);
}

export const PRIMITIVE_STEPS: readonly Step<Primitive>[] = [applyColocations, banIfStopped, reportScores, assignNode];
