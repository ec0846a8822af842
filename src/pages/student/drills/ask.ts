import type { DrillRequests } from '../../../engine/drills/requests';
import { engine } from '../../shared/state/engine';

/** Asks the engine about drills. */
export function askDrill<Name extends keyof DrillRequests>(name: Name, ...params: Parameters<DrillRequests[Name]>) {
  return engine().ask('drill', [name, ...params]) as ReturnType<DrillRequests[Name]>;
}
