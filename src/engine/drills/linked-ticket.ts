import { BASES } from '../../drills/bases';
import { drillOfCode } from '../../drills/code';
import { builtInCauses } from '../../drills/library';
import { siteOf } from '../../drills/site';
import { ticketOf } from '../../drills/ticket';
import type { Translated } from '../../text/translated';

/** Null unless the code names one drill. It needs neither a world nor the lab reader, so a link's ticket waits for neither. */
export function linkedTicket(code: string): Translated | null {
  const drill = drillOfCode(builtInCauses(), code);
  return drill && ticketOf(drill, siteOf(drill.seed, BASES[drill.base]));
}
