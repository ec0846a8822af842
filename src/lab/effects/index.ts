export { entriesOf } from './entries';
export type { Effect, Fact } from './fact';
export { effectsBetween, factOf, factsOf } from './facts';
export { principal } from './principal';
export { describeEffects } from './wording/describe';
export { statementOf } from './wording/statement';
