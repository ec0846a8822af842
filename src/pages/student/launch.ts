// Evaluated before everything else of the page, so that the engine begins at once.
import { launchEngine } from '../shared/state/engine';

launchEngine();
