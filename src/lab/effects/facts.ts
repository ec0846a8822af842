/** The readers of facts, with every parser that they may need. */
import { installParsers } from './parsers/installed';
import { PARSERS } from './parsers/parsers';

installParsers(PARSERS);

export { machineEffects, machineReadings } from './machine';
export { effectsBetween, factOf, factsOf } from './read-facts';
