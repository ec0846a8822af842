import { launchEngine } from '../shared/state/engine';

launchEngine();
