/** The placement steps of a clone. */

import type { Clone } from '../../model/resource';
import { addAgentScores } from '../agent-scores';
import type { Board } from '../board';
import { collectPreferences, withPreferences } from '../wishes';
import { electPromoted } from './election';
import { spread } from './spread';
import { awaitPrimaries, type Prerequisites, reportScores, type Step } from './step';

function addPromotionScores(board: Board, clone: Clone): void {
  if (clone.promotable) addAgentScores(board, clone);
}

function addDependentPreferences(board: Board, clone: Clone): void {
  const wishes = collectPreferences(board, clone, 'dependents');
  board.write(clone, withPreferences(board, board.sheet(clone), wishes, { drops: 'any', keepsNodes: true }));
}

const spreadInstances = (board: Board, clone: Clone): Prerequisites =>
  spread(board, { owner: clone, instances: clone.children, total: clone.cloneMax, perNode: clone.cloneNodeMax });

export const CLONE_STEPS: readonly Step<Clone>[] = [
  addPromotionScores,
  awaitPrimaries,
  addDependentPreferences,
  reportScores,
  spreadInstances,
  electPromoted,
];
