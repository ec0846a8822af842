import { lostFilesText, problemText } from '../../analysis/judge/messages';
import { type Observation, observe, type ServiceState } from '../../analysis/judge/observe';
import { ask } from '../../analysis/judge/request';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';

/** What checks and trials ask of the judge. */

/** The judge's view at the end of a run. The earlier worlds tell it what clients have come to expect. */
export const observeRun = ([first, ...later]: readonly [World, ...World[]]): Observation =>
  later.reduce((before, world) => observe(world, before), observe(first));

/** Why a service doesn't work for its clients; null if it does. */
export function complaintOf({ service, problem, lostFiles }: ServiceState): Translated | null {
  if (problem) return problemText(problem);
  return lostFiles > 0 ? lostFilesText(service.id, lostFiles) : null;
}

/** What is wrong with the answer that the judge's client gets at an address, when it asks from the machine `client`. */
export function complaintAt(world: World, client: string, address: string, port: number | null): Translated | null {
  const { problem } = ask(world, { service: '', client, address, port }, []);
  return problem && problemText(problem);
}
