import type { Element } from '../../../../../world/xml';
import { error, type Report } from '../../reports';
import { badValue } from '../../validate';

/** How the commands that create constraints check them. */
export interface ConstraintProfile {
  readonly roles: readonly string[];
  /** What `symmetrical` may be. */
  readonly booleans: readonly string[];
  /** Checks `sequential` or `require-all` of a set. */
  readonly setBooleanProblem: (name: string, value: string) => Report[];
  /** The error for an id in a set or ticket constraint that is not a resource's. */
  readonly missingResource: (id: string, isOtherElement: boolean) => Report;
  /** Whether resources are checked before anything else, and the first wrong one ends the command. */
  readonly stopsAtFirstResource: boolean;
  readonly duplicateMessage: string;
  /** How a duplicate is listed. The default is one line. */
  readonly duplicateLines?: (constraint: Element) => string[];
  /** The score in a new colocation's id, from the standalone word and from `score=`. */
  readonly colocationScore: (standalone: string | undefined, named: string | undefined) => string;
  readonly standaloneScoreWarning?: string;
  readonly orderScoreWarning?: string;
}

const BOOLEANS = ['true', 'false'];

export const constraints: ConstraintProfile = {
  roles: ['Master', 'Promoted', 'Slave', 'Started', 'Stopped', 'Unpromoted'],
  booleans: BOOLEANS,
  setBooleanProblem: (name, value) => (BOOLEANS.includes(value) ? [] : [badValue(name, value, BOOLEANS)]),
  missingResource: (id) => error(`bundle/clone/group/resource '${id}' does not exist`),
  stopsAtFirstResource: true,
  duplicateMessage: 'duplicate constraint already exists',
  colocationScore: (standalone) => standalone ?? 'INFINITY',
};
