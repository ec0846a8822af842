import { launchEngine } from '../../shared/state/engine';
import { startWorker } from '../../shared/state/worker';
import { options } from './address';

// The demo's worker has no access to the store. Any other source replaces the world that it begins with.
launchEngine({ world: options.get('world') || 'bare' }, startWorker('demo'));
