import { injectFault } from '../../faults/inject';
import type { Simulation } from '../simulation';
import type { Directive } from './directive';

/** Returns why a fault can't be injected, or null. */
export async function performDirective({ runtime, world }: Simulation, directive: Directive): Promise<string | null> {
  if ('fault' in directive) return runtime.transact((draft) => injectFault(draft, directive.fault));
  await runtime.run(world.now + Math.round(directive.wait * 1000));
  return null;
}
