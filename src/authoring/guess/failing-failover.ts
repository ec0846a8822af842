import { sentencesIn } from '../patterns';

const FAILOVER_FAILS =
  /\b(fail-?over|takeover|move) (still |will |must |should )*(fails?|(does not|doesn't|won't|not) work)\b|\b(cannot|can't) (yet )?(take|fail) over|(페일오버|절체)[은는이가]? (아직 )?(실패(합|한다|해야)|되지 않습)/i;
const SUPPOSED = /\b(if|when|unless|without|otherwise|or)\b|면[ ,]|경우/i;

export const saysFailoverFails = (prose: string): boolean =>
  sentencesIn(prose).some((each) => FAILOVER_FAILS.test(each) && !SUPPOSED.test(each));
